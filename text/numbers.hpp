// Numbers are exact amounts as text. There is no floating point, so they are equal on all machines.
#pragma once

#include <cstdint>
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

// `12.5 ms`, `2d 3h`
std::string to_text(Duration span);
// `2,000,000`
std::string with_separators(std::uint64_t n);
// `512 B`, `1.2 GiB`
std::string bytes_text(std::uint64_t bytes);

}  // namespace meseta
