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
  constexpr std::uint16_t kFirstClientPort = 32'768;
  std::set<std::uint32_t> keys;
  const auto add = [&](const services::PublishedPort& one) {
    const auto has = [&](const Range& range) {
      return range.begin <= one.port && one.port <= range.end;
    };
    if (std::ranges::none_of(offered, has) && keys.size() < services::NetworkReport::kListMax)
      keys.insert(one.key());
  };
  using netlink::TcpSocket;
  for (const TcpSocket& one :
       netlink::tcp_sockets(TcpSocket::State::Listening).value_or(std::vector<TcpSocket>())) {
    add({.port = one.port});
  }
  for (const std::string file : {"udp", "udp6"}) {
    std::istringstream lines(read_file("/proc/thread-self/net/" + file).value_or(""));
    for (std::string number, local, rest; lines >> number >> local && std::getline(lines, rest);) {
      const std::size_t colon = local.find(':');  // The heading has none.
      if (colon == std::string::npos) continue;
      const auto port = static_cast<std::uint16_t>(std::strtoul(&local[colon + 1], nullptr, 16));
      if (port != 0 && port < kFirstClientPort) add({.port = port, .udp = true});
    }
  }
  return {keys.begin(), keys.end()};
}

}  // namespace meseta::private_network
