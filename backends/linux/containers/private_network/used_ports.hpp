// Finds the ports of this machine that are taken, so that no service publishes one of them.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/resources/ranges.hpp"

namespace meseta::private_network {

// As PublishedPort::key(), sorted. Without those in `offered`, which come and go with tasks, and
// without those of connected UDP sockets, which are clients.
[[nodiscard]] std::vector<std::uint32_t> used_ports(const std::vector<Range>& offered);

// Returns `now` without the UDP ports in the range of clients that `before` did not have. Most of
// these are open for a single query.
[[nodiscard]] std::vector<std::uint32_t> lasting_ports(const std::vector<std::uint32_t>& before,
                                                       std::vector<std::uint32_t> now);

}  // namespace meseta::private_network
