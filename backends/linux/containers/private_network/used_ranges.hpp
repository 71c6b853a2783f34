// These functions find the address ranges that a machine already uses for other purposes than the
// private network. Instances cannot reach such addresses if they lie inside the private network's
// range.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/network/ip_range.hpp"

namespace meseta::private_network {

struct UsedRange {
  services::IpRange range;
  std::string name;  // A description for messages, such as `the network 10.211.55.0/24`.
};

// Returns the networks to which this machine has routes, its gateways and name servers, and the
// `addresses` of daemons. Default routes and the links of routers do not count.
[[nodiscard]] std::vector<UsedRange> used_ranges(const std::vector<services::Ip>& addresses);

// Which overlaps count: `Any` overlap, or only used ranges `Within` the private range. A wider
// route, such as a VPN's route for all of 10.0.0.0/8, does not prove a conflict.
enum class Overlap : std::uint8_t { Any, Within };
// Returns a message about the first of the `used` ranges that overlaps `range`, or an empty string
// if none does.
[[nodiscard]] std::string overlap_with(const services::IpRange& range,
                                       const std::vector<UsedRange>& used, Overlap kind);

// Returns the default range of the private network if it overlaps none of `used`, and otherwise
// another free range. Returns nothing if no candidate is free.
[[nodiscard]] std::optional<services::IpRange> free_range(const std::vector<UsedRange>& used);

}  // namespace meseta::private_network
