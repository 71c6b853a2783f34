// A UDP flow is the kernel's memory of where the packets of one sender go. It lasts while the
// sender sends, so it would keep an early sender from a port that is published later.
#pragma once

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

#include "backends/linux/containers/private_network/router.hpp"

namespace meseta::private_network {

// Returns the addresses and ports of the machine with flows that go elsewhere than `ports` demand.
// `listing` is the output of `conntrack -L`, and `router` is where published ports lead.
[[nodiscard]] std::set<Endpoint> misled_flows(const std::string& listing,
                                              const std::vector<Ip>& own,
                                              const Router::Ports& ports, Ip router);

// Removes these flows from this thread's namespace. Does nothing without the program conntrack.
void forget_misled_flows(const Router::Ports& ports, Ip router);

}  // namespace meseta::private_network
