// Tells whether a firewall has changed, at a small part of the cost of a program that lists it.
#pragma once

#include <cstdint>
#include <optional>

namespace meseta::netlink {

// Returns a number that the kernel raises with each change of nftables in the network namespace of
// this thread. It returns nothing if legacy iptables filters there, whose changes are not counted.
[[nodiscard]] std::optional<std::uint32_t> firewall_generation();

}  // namespace meseta::netlink
