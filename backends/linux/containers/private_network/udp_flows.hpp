// These functions remove outdated UDP flows, which are the kernel's records of where one sender's
// packets go. A flow lasts as long as the sender keeps sending, so a client that started before a
// port was published would never reach the service.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"

namespace meseta::private_network {

// Returns the machine's addresses and ports whose flows do not match `ports`: flows to a published
// port that bypass the router, and flows to an unpublished port that go to the router. `listing` is
// the output of `conntrack -L`, `own` holds the machine's addresses, and `router` is the router's
// address.
[[nodiscard]] std::set<Endpoint> stale_flows(const std::string& listing, const std::vector<Ip>& own,
                                             const Router::Ports& ports, Ip router);

// Removes the flows that stale_flows() finds in this thread's network namespace. Does nothing if
// the program conntrack is not installed.
void remove_stale_flows(const Router::Ports& ports, Ip router);

}  // namespace meseta::private_network
