// check_firewall() sends test packets through the machine's firewall, to find out whether it
// forwards the traffic of instances.
//
//     outgoing   router --> link --> forward hook --> counted and dropped
//     incoming   router --> link ~~> received by the link to the outside --> published port
//                                    --> forward hook --> counted and dropped
//
// The test packets never leave the machine. Their outside address is kOutsideAddress, or an address
// in the agent's own network if the machine has no default route. A direction counts as blocked
// only if a packet entered the forward hook and did not come out of it.
#pragma once

#include <string>

#include "backends/linux/containers/private_network/router.hpp"

namespace meseta::private_network {

// The address that represents the outside in the check. It is in a range reserved for
// documentation.
inline constexpr const char* kOutsideAddress = "192.0.2.213";

// Returns the nftables chains that the check needs in Meseta's table on the machine.
[[nodiscard]] std::string firewall_check_script();

struct BlockedDirections {
  bool outgoing = false;
  bool incoming = false;
  Ip outside_address = 0;  // The address that represented the outside in the test packets.
  // The reason why a direction could not be tested. It is empty if there was no such problem.
  std::string why_unchecked = {};

  [[nodiscard]] int count() const { return (outgoing ? 1 : 0) + (incoming ? 1 : 0); }
};
// Tests both directions and returns which of them are blocked. `agent` is the agent's IP address.
// Fails if the test packets cannot be sent or counted.
[[nodiscard]] Result<BlockedDirections> check_firewall(const Router& router, Ip agent);

// Returns a message that says which traffic is blocked, and which chains probably block it.
// `chains` is the output of `nft list chains`, and `link` is the name of the machine's link to the
// router.
[[nodiscard]] std::string firewall_fault(const BlockedDirections& blocked,
                                         const std::string& chains, const std::string& link);

}  // namespace meseta::private_network
