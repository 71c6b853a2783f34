// Finds the ports of this machine that are taken, so that no service publishes one of them.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/resources/ranges.hpp"

namespace meseta::private_network {

// As PublishedPort::key(), sorted. Without those in `offered`, which come and go with tasks, and
// without those of connected UDP sockets, which are clients.
[[nodiscard]] std::vector<std::uint32_t> used_ports(const std::vector<Range>& offered);

}  // namespace meseta::private_network
