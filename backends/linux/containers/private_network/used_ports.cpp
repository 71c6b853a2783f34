#include "backends/linux/containers/private_network/used_ports.hpp"

#include <algorithm>
#include <cstdlib>
#include <set>
#include <sstream>
#include <string>

#include "backends/linux/containers/netlink/tcp_sockets.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "services/network/network_messages.hpp"

namespace meseta::private_network {

std::vector<std::uint32_t> used_ports(const std::vector<Range>& offered) {
  std::set<std::uint32_t> keys;
  const auto add = [&](const services::PublishedPort& one) {
    const auto has = [&](const Range& range) {
      return range.begin <= one.port && one.port <= range.end;
    };
    if (std::ranges::none_of(offered, has)) keys.insert(one.key());
  };
  using netlink::TcpSocket;
  for (const TcpSocket& one :
       netlink::tcp_sockets(TcpSocket::State::Listening).value_or(std::vector<TcpSocket>())) {
    add({.port = one.port});
  }
  for (const std::string file : {"udp", "udp6"}) {
    std::istringstream lines(read_file("/proc/thread-self/net/" + file).value_or(""));
    for (std::string number, local, remote, rest;
         lines >> number >> local >> remote && std::getline(lines, rest);) {
      // The header line has no colon in this column, and is skipped.
      const std::size_t colon = local.find(':');
      if (colon == std::string::npos) continue;
      const auto port = static_cast<std::uint16_t>(std::strtoul(&local[colon + 1], nullptr, 16));
      if (port != 0 && remote.ends_with(":0000")) add({.port = port, .udp = true});
    }
  }
  std::vector<std::uint32_t> all(keys.begin(), keys.end());
  all.resize(std::min(all.size(), services::NetworkReport::kListMax));
  return all;
}

std::vector<std::uint32_t> lasting_ports(const std::vector<std::uint32_t>& before,
                                         std::vector<std::uint32_t> now) {
  const std::uint32_t first_of_clients = services::PublishedPort{.port = 32'768, .udp = true}.key();
  std::erase_if(now, [&](std::uint32_t key) {
    return key >= first_of_clients && !std::ranges::binary_search(before, key);
  });
  return now;
}

}  // namespace meseta::private_network
