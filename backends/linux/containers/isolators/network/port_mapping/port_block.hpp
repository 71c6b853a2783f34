// PortBlock is a range of ports that one value and one mask can match.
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
  std::uint32_t first = 0;  // A multiple of the size.
  std::uint32_t size = 1;   // A power of two.

  [[nodiscard]] std::uint32_t mask() const { return kPorts - size; }
  [[nodiscard]] Range range() const { return {first, first + size - 1}; }
  friend auto operator<=>(const PortBlock&, const PortBlock&) = default;
};

// The fewest blocks of at most `size_max` ports, a power of two, in ascending order. Numbers that
// are too large for a port are left out.
[[nodiscard]] std::vector<PortBlock> blocks_of(const Ranges& ports, std::uint32_t size_max);

// All blocks of exactly this size among the ports, in ascending order.
[[nodiscard]] std::vector<PortBlock> whole_blocks_of(const Ranges& ports, std::uint32_t size);

}  // namespace meseta::port_mapping
