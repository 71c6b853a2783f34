#include "backends/linux/containers/common/host_resolver.hpp"

#include <arpa/inet.h>
#include <netinet/in.h>

#include <array>
#include <sstream>

#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// The files in which local name servers list their upstream servers.
constexpr std::array kUpstreamResolvers{"/run/systemd/resolve/resolv.conf",
                                        "/run/NetworkManager/no-stub-resolv.conf",
                                        "/run/dnsmasq/resolv.conf"};

// Returns the address in a `nameserver` line of resolv.conf, or an empty string for any other line.
std::string name_server_in(const std::string& line) {
  std::string keyword;
  std::string address;
  std::istringstream(line) >> keyword >> address;
  return keyword == "nameserver" ? address.substr(0, address.find_first_of("#;")) : "";
}

// Returns true if only the host can reach `address`. This holds for a loopback address, for the
// all-zero address, which also means this machine, and for an address with a zone, which names an
// interface of this machine.
bool is_only_for_host(const std::string& address) {
  if (address.find('%') != std::string::npos) return true;
  if (in_addr old{}; inet_aton(address.c_str(), &old) != 0) {
    return old.s_addr == INADDR_ANY || ntohl(old.s_addr) >> IN_CLASSA_NSHIFT == IN_LOOPBACKNET;
  }
  in6_addr six{};
  if (inet_pton(AF_INET6, address.c_str(), &six) != 1) return false;
  return IN6_IS_ADDR_LOOPBACK(&six) || IN6_IS_ADDR_UNSPECIFIED(&six) ||
         (IN6_IS_ADDR_V4MAPPED(&six) && six.s6_addr[12] == IN_LOOPBACKNET);
}

void list_name_server(const std::string& address, std::string& list) {
  list.append(list.empty() ? "" : ",").append(address);
}

}  // namespace

HostResolver HostResolver::read() {
  HostResolver resolver;
  std::istringstream own(read_file("/etc/resolv.conf").value_or(""));
  for (std::string line; std::getline(own, line);) {
    const std::string address = name_server_in(line);
    if (!address.empty()) resolver.own_servers.push_back(address);
    if (is_only_for_host(address)) {
      list_name_server(address, resolver.removed);
      continue;
    }
    if (!address.empty()) list_name_server(address, resolver.servers);
    resolver.text.append(line) += '\n';
  }
  if (resolver.own_servers.empty()) resolver.own_servers.emplace_back("127.0.0.1");
  for (const char* const path : kUpstreamResolvers) {
    if (!resolver.servers.empty()) break;
    std::istringstream upstream(read_file(path).value_or(""));
    for (std::string line; std::getline(upstream, line);) {
      const std::string address = name_server_in(line);
      if (address.empty() || is_only_for_host(address)) continue;
      list_name_server(address, resolver.servers);
      resolver.text.append(line) += '\n';
    }
  }
  return resolver;
}

}  // namespace meseta
