// These functions find the ports that programs on this machine already use, so that no service
// publishes such a port.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/resources/ranges.hpp"

namespace meseta::private_network {

// Returns the ports in use, as sorted values of PublishedPort::key(). It leaves out the ports in
// `offered`, which tasks open and close, and the ports of connected UDP sockets, which belong to
// clients.
[[nodiscard]] std::vector<std::uint32_t> used_ports(const std::vector<Range>& offered);

// Returns the ports in `now`, except the UDP ports from 32768 up that are not also in `before`.
// Most of those are client ports that are open for only a single query.
[[nodiscard]] std::vector<std::uint32_t> lasting_ports(const std::vector<std::uint32_t>& before,
                                                       std::vector<std::uint32_t> now);

}  // namespace meseta::private_network
