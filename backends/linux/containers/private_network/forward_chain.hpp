// The forward chain is FORWARD in the table `filter` of iptables. A packet that it drops is lost,
// whatever other tables say, so it needs two rules that accept the link of a router.
//
// The two rules stand at the end, but before a rule that refuses everything. So they replace only
// the default for all traffic, and no rule that an administrator has written for some traffic. An
// open chain gets them too, because Docker can close it at any time.
#pragma once

#include <string>
#include <vector>

namespace meseta::private_network {

inline constexpr const char* kRouterLinkPrefix = "meseta";

// Returns the arguments for iptables that bring the rules for `link` one step closer to their
// place, or nothing if they are there. `listing` is the output of `iptables -S`.
[[nodiscard]] std::vector<std::string> next_forward_change(const std::string& listing,
                                                           const std::string& link);

}  // namespace meseta::private_network
