// A PortBlock is a range of ports that a filter can match with one value and one mask. Any range
// can be split into such blocks, for example:
//
//     31000-31040  =  31000-31007, 31008-31039, 31040
#pragma once

#include <compare>
#include <cstdint>
#include <vector>

#include "engine/resources/ranges.hpp"

namespace meseta::port_mapping {

inline constexpr std::uint32_t kPorts = 65'536;

struct PortBlock {
  std::uint32_t first = 0;  // The first port, which is a multiple of `size`.
  std::uint32_t size = 1;   // The number of ports, which is a power of two.

  [[nodiscard]] std::uint32_t mask() const { return kPorts - size; }
  [[nodiscard]] Range range() const { return {first, first + size - 1}; }
  friend auto operator<=>(const PortBlock&, const PortBlock&) = default;
};

// Splits `ports` into as few blocks as possible, in ascending order. No block has more than
// `size_max` ports, which must be a power of two. Numbers above 65535 are left out.
[[nodiscard]] std::vector<PortBlock> blocks_of(const Ranges& ports, std::uint32_t size_max);

// Returns all blocks of exactly `size` ports that lie within `ports`, in ascending order.
[[nodiscard]] std::vector<PortBlock> whole_blocks_of(const Ranges& ports, std::uint32_t size);

}  // namespace meseta::port_mapping
