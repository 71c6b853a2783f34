// firewall_generation() detects changes of the firewall. It is much cheaper than running a program
// that lists the rules.
#pragma once

#include <cstdint>
#include <optional>

namespace meseta::netlink {

// Returns a counter that the kernel increases with each change to nftables in this thread's network
// namespace. Returns nothing if the counter cannot be read, or if legacy iptables filters packets
// there, because its changes are not counted.
[[nodiscard]] std::optional<std::uint32_t> firewall_generation();

}  // namespace meseta::netlink
