// Numbers are exact amounts as text. There is no floating point, so they are equal on all machines.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

// Also for the least value.
constexpr std::uint64_t without_sign(std::int64_t value) {
  return value < 0 ? ~static_cast<std::uint64_t>(value) + 1 : static_cast<std::uint64_t>(value);
}

// value / 10^decimals, exact, without trailing zeros: `12`, `0.25`, `-3.001`.
std::string decimal(std::int64_t value, unsigned decimals);

// value / divisor with one decimal, rounded half up, without `.0`.
std::string with_one_decimal(std::uint64_t value, std::uint64_t divisor);

// A list of units begins with the largest, and ends with one of size 1.
struct NamedUnit {
  std::uint64_t size;
  const char* name;
};
inline constexpr std::array<NamedUnit, 5> kByteUnits{
    {{1ULL << 40U, "TB"}, {1ULL << 30U, "GB"}, {1ULL << 20U, "MB"}, {1ULL << 10U, "KB"}, {1, "B"}}};

// In the largest unit of which the amount is a whole number: `1536KB`. 0 has the last unit.
std::string exact_text(std::uint64_t amount, std::span<const NamedUnit> units);
// In the largest unit that the amount reaches, with at most one decimal: `1.5MB`.
std::string rounded_text(std::uint64_t amount, std::span<const NamedUnit> units);

// `12.5 ms`, `2d 3h`
std::string to_text(Duration span);
// `2,000,000`
std::string with_separators(std::uint64_t n);
// `512 B`, `1.2 GiB`
std::string bytes_text(std::uint64_t bytes);

}  // namespace meseta
