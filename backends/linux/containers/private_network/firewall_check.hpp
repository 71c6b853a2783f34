// The firewall check sends packets through the machine's firewall, to see what it lets pass.
//
//     outgoing   router --> link --> forward hook --> counted and dropped
//     incoming   router --> link ~~> received by the link to the outside --> published port
//                                    --> forward hook --> counted and dropped
//
// The packets never leave the machine. They have the address kOutsider, or, on a machine without a
// default route, an address of the agent's network. A way counts as blocked only if a packet has
// entered the forward hook and has not come out of it.
#pragma once

#include <string>

#include "backends/linux/containers/private_network/router.hpp"

namespace meseta::private_network {

inline constexpr const char* kOutsider = "192.0.2.213";  // It is reserved for examples.

// Returns the chains that the machine's table needs for the check.
[[nodiscard]] std::string firewall_check_script();

struct BlockedWays {
  bool outgoing = false;
  bool incoming = false;
  Ip outsider = 0;                 // The address that has stood for the outside.
  std::string why_unchecked = {};  // Empty unless a way could not be tried.

  [[nodiscard]] int count() const { return (outgoing ? 1 : 0) + (incoming ? 1 : 0); }
};
// `agent` is the address of the agent. The check refuses if it cannot send.
[[nodiscard]] Result<BlockedWays> check_firewall(const Router& router, Ip agent);

// Returns a sentence that says what is blocked and where. `chains` is the output of
// `nft list chains`.
[[nodiscard]] std::string firewall_fault(const BlockedWays& blocked, const std::string& chains,
                                         const std::string& link);

}  // namespace meseta::private_network
