#include "backends/linux/containers/private_network/udp_flows.hpp"

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include "backends/linux/io/os/machine.hpp"

namespace meseta::private_network {

// Each line of the listing has the fields `src=`, `dst=`, `sport=` and `dport=` twice: first for
// the original direction, and then for the reply.
std::set<Endpoint> stale_flows(const std::string& listing, const std::vector<Ip>& own,
                               const Router::Ports& ports, Ip router) {
  constexpr Ip kLoopbackNetwork = 127;
  std::set<Endpoint> misled;
  std::istringstream lines(listing);
  for (std::string line; std::getline(lines, line);) {
    std::vector<std::string> values;
    std::istringstream words(line);
    for (std::string word; words >> word;) {
      const std::string key = word.substr(0, word.find('=') + 1);
      if (key == "src=" || key == "dst=" || key == "dport=")
        values.push_back(word.substr(key.size()));
    }
    if (values.size() < 4) continue;
    const Endpoint to{services::parse_ip(values[1]),
                      static_cast<std::uint16_t>(std::atoi(values[2].c_str()))};
    if (std::ranges::count(own, to.ip) == 0) continue;
    const std::uint32_t key = services::PublishedPort{.port = to.port, .udp = true}.key();
    const bool is_published = ports.open.contains(key) ||
                              (ports.loopback.contains(key) && to.ip >> 24U == kLoopbackNetwork);
    const Ip receiver = services::parse_ip(values[3]);
    if (receiver == (is_published ? to.ip : router)) misled.insert(to);
  }
  return misled;
}

void remove_stale_flows(const Router::Ports& ports, Ip router) {
  const std::string listing = run_tool({"conntrack", "-L", "-p", "udp"}).value_or("");
  for (const Endpoint& to : stale_flows(listing, machine_ips(), ports, router)) {
    static_cast<void>(run_tool({"conntrack", "-D", "-p", "udp", "--orig-dst",
                                services::ip_text(to.ip), "--dport", std::to_string(to.port)}));
  }
}

}  // namespace meseta::private_network
