#include "backends/linux/containers/private_network/link_forwarding.hpp"

#include <algorithm>

#include "backends/linux/containers/private_network/forward_chain.hpp"
#include "backends/linux/io/os/network_namespace.hpp"
#include "engine/base/try.hpp"
#include "text/page_values.hpp"

namespace meseta::private_network {

namespace {

constexpr const char* kEnabledByMeseta = "2";

std::string forwarding_sysctl(const std::string& link) {
  return "ipv4/conf/" + link + "/forwarding";
}

bool leads_to_router(const netlink::Link& link) {
  constexpr std::size_t kRouterLinkBytes = 14;
  return link.name.starts_with(kRouterLinkPrefix) && link.name.size() == kRouterLinkBytes;
}

}  // namespace

Result<std::vector<GuardedLink>> links_to_guard(netlink::Socket& machine) {
  std::vector<GuardedLink> guarded;
  if (network_setting("ipv4/ip_forward") != "0") return guarded;
  const auto links = netlink::links(machine);
  TRY(links);
  for (const netlink::Link& link : *links) {
    if (link.loopback || leads_to_router(link)) continue;
    const auto value = network_setting(forwarding_sysctl(link.name));
    if (value == "0" || value == kEnabledByMeseta)
      guarded.push_back({link.index, link.name, link.is_bridge});
  }
  return guarded;
}

// The chain lets a bridge forward packets to itself, because with br_netfilter bridged frames also
// pass this hook. It also accepts replies and DNAT flows, so that Docker works if it is started
// while the agent is down.
std::string guard_script(const std::vector<GuardedLink>& links) {
  if (links.empty()) return "";
  std::vector<std::string> indexes;
  std::vector<std::string> returns;
  for (const GuardedLink& link : links) {
    indexes.push_back(std::to_string(link.index));
    if (link.is_bridge) returns.push_back(indexes.back() + " . " + indexes.back());
  }
  return "  chain guard {\n    type filter hook forward priority filter\n"
         "    ct state established,related accept\n    ct status dnat accept\n" +
         (returns.empty() ? "" : "    iif . oif { " + join_texts(returns, ", ") + " } accept\n") +
         "    iif { " + join_texts(indexes, ", ") + " } drop\n  }\n";
}

Result<void> start_forwarding(const std::vector<GuardedLink>& links, const std::string& own_link) {
  for (const GuardedLink& link : links) {
    // A link can be removed at any time, so a failure counts only if the link still exists.
    if (network_setting(forwarding_sysctl(link.name)) != "0") continue;
    const auto set = set_network_setting(forwarding_sysctl(link.name), kEnabledByMeseta);
    if (network_setting(forwarding_sysctl(link.name))) TRY(set);
  }
  if (network_setting(forwarding_sysctl(own_link)) == "1") return {};
  return set_network_setting(forwarding_sysctl(own_link), "1");
}

void stop_forwarding(netlink::Socket& machine) {
  const auto links = netlink::links(machine).value_or(std::vector<netlink::Link>());
  if (std::ranges::any_of(links, leads_to_router)) return;
  for (const GuardedLink& link : links_to_guard(machine).value_or(std::vector<GuardedLink>()))
    static_cast<void>(set_network_setting(forwarding_sysctl(link.name), "0"));
}

}  // namespace meseta::private_network
