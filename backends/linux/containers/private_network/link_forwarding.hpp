// Link forwarding lets a machine that is no router forward the packets of its instances, and no
// others.
//
//   1. `net.ipv4.ip_forward` is never changed. Docker and others decide by it whether they must
//      protect the machine, so they behave as they would without Meseta.
//   2. Instead each link that does not forward gets `forwarding = 2`, which the kernel treats as 1.
//      The value marks the link as ours, until somebody turns forwarding on for the whole machine.
//   3. The machine's table drops the new flows from these links that are not for a router.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::private_network {

// A GuardedLink forwards only for Meseta, or is about to.
struct GuardedLink {
  int index = 0;
  std::string name;
  bool is_bridge = false;

  friend bool operator==(const GuardedLink&, const GuardedLink&) = default;
};

[[nodiscard]] Result<std::vector<GuardedLink>> links_to_guard(netlink::Socket& machine);
// Returns the nftables chain for rule 3.
[[nodiscard]] std::string guard_script(const std::vector<GuardedLink>& links);
// Turns forwarding on for the links, and for `own_link`, which leads to the router. The chain of
// guard_script() must have been loaded.
[[nodiscard]] Result<void> start_forwarding(const std::vector<GuardedLink>& links,
                                            const std::string& own_link);
// Turns off what start_forwarding() has turned on, unless the machine still has a router.
void stop_forwarding(netlink::Socket& machine);

}  // namespace meseta::private_network
