// These functions let a machine that is not set up for IP forwarding forward the packets of its
// instances, and no other packets.
//
//   1. `net.ipv4.ip_forward` is never changed. Docker and other programs use this setting to
//      decide whether they must protect the machine, so they behave as they would without Meseta.
//   2. Instead, each link that does not forward gets `forwarding = 2`, which the kernel treats
//      as 1. The value 2 marks the link as changed by Meseta, until somebody enables forwarding
//      for the whole machine.
//   3. Meseta's nftables table on the machine drops new flows from these links unless they are
//      for a router.
#pragma once

#include <string>
#include <vector>

#include "backends/linux/containers/netlink/links.hpp"

namespace meseta::private_network {

// A GuardedLink is a link on which forwarding is enabled, or is about to be enabled, only for
// Meseta.
struct GuardedLink {
  int index = 0;
  std::string name;
  bool is_bridge = false;

  friend bool operator==(const GuardedLink&, const GuardedLink&) = default;
};

[[nodiscard]] Result<std::vector<GuardedLink>> links_to_guard(netlink::Socket& machine);
// Returns the nftables chain that drops new forwarded flows from `links` unless they are for a
// router.
[[nodiscard]] std::string guard_script(const std::vector<GuardedLink>& links);
// Enables forwarding on `links` and on `own_link`, which is the link to the router. The chain from
// guard_script() must already be loaded.
[[nodiscard]] Result<void> start_forwarding(const std::vector<GuardedLink>& links,
                                            const std::string& own_link);
// Disables the forwarding that start_forwarding() enabled, unless any agent on the machine still
// has a router.
void stop_forwarding(netlink::Socket& machine);

}  // namespace meseta::private_network
