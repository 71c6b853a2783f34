// Used ranges are the addresses that a machine needs for other things than the private network.
// Instances cannot reach those that lie in the range of the private network.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "services/network/ip_range.hpp"

namespace meseta::private_network {

struct UsedRange {
  services::IpRange range;
  std::string name;  // Such as `the network 10.211.55.0/24`.
};

// Returns the networks to which this machine has routes, its gateways and name servers, and the
// `addresses` of daemons. Default routes and the links of routers do not count.
[[nodiscard]] std::vector<UsedRange> used_ranges(const std::vector<services::Ip>& addresses);

// A route that is wider than `range`, as a VPN has for all of 10.0.0.0/8, does not prove a clash.
enum class Overlap : std::uint8_t { Any, Within };
// Returns a sentence about the first overlap with `range`, or an empty text if there is none.
[[nodiscard]] std::string overlap_with(const services::IpRange& range,
                                       const std::vector<UsedRange>& used, Overlap kind);

// Returns the default range if it is free, and else another one.
[[nodiscard]] std::optional<services::IpRange> free_range(const std::vector<UsedRange>& used);

}  // namespace meseta::private_network
