// These functions format exact amounts as text. They use no floating point, so the results are the
// same on all machines.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "engine/base/time.hpp"

namespace meseta {

// Returns the absolute value. This is also correct for INT64_MIN.
constexpr std::uint64_t magnitude(std::int64_t value) {
  return value < 0 ? ~static_cast<std::uint64_t>(value) + 1 : static_cast<std::uint64_t>(value);
}

// Formats value / 10^decimals exactly, without trailing zeros: `12`, `0.25`, `-3.001`.
std::string decimal(std::int64_t value, unsigned decimals);

// Formats value / divisor with one decimal, rounded half up. A final `.0` is omitted.
std::string with_one_decimal(std::uint64_t value, std::uint64_t divisor);

// A unit of measurement. A list of units must begin with the largest unit and end with a unit of
// size 1.
struct NamedUnit {
  std::uint64_t size;
  const char* name;
};
inline constexpr std::array<NamedUnit, 5> kByteUnits{
    {{1ULL << 40U, "TB"}, {1ULL << 30U, "GB"}, {1ULL << 20U, "MB"}, {1ULL << 10U, "KB"}, {1, "B"}}};

// Formats the amount in the largest unit in which it is a whole number, such as `1536KB`. The
// amount 0 gets the smallest unit.
std::string exact_text(std::uint64_t amount, std::span<const NamedUnit> units);
// Formats the amount with at most one decimal, in the largest unit that is not greater than the
// amount: `1.5MB`.
std::string rounded_text(std::uint64_t amount, std::span<const NamedUnit> units);

// Formats a duration for people to read, such as `12.5 ms` or `2d 3h`.
std::string to_text(Duration span);
// Formats a number with thousands separators: `2,000,000`.
std::string with_separators(std::uint64_t n);
// Formats a size with a binary unit, such as `512 B` or `1.2 GiB`.
std::string bytes_text(std::uint64_t bytes);

}  // namespace meseta
