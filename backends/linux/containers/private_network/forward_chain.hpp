// next_forward_change() maintains Meseta's rules in the chain FORWARD of the iptables table
// `filter`. A packet that this chain drops is lost even if other tables accept it, so the chain
// needs two rules that accept traffic from and to a router's link.
//
// The two rules are placed at the end of the chain, but before any rule that refuses everything.
// They therefore override only the default for all traffic, and never an administrator's rule for
// specific traffic. A chain that accepts everything also gets the rules, because Docker can change
// its policy at any time.
#pragma once

#include <string>
#include <vector>

namespace meseta::private_network {

inline constexpr const char* kRouterLinkPrefix = "meseta";

// Returns the iptables arguments for the next change that is needed to put the rules for `link` in
// their place. Returns an empty list if the rules are in place. `listing` is the output of
// `iptables -S`.
[[nodiscard]] std::vector<std::string> next_forward_change(const std::string& listing,
                                                           const std::string& link);

}  // namespace meseta::private_network
