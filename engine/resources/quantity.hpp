// Quantity is an amount of a scalar resource, in thousandths.
//
// With this fixed-point form, 0.1 + 0.2 is exactly 0.3. Text is parsed digit by digit and rounded
// to the nearest thousandth, with halves rounded away from zero as in Mesos. No floating point is
// used, so shares are the same on every processor.
//
// Amounts are not negative. The sum of each resource is at most kQuantityMax, so the product of two
// sums fits into 128 bits. Callers must check external amounts with addable(), because a larger sum
// fails a CHECK.
#pragma once

#include <compare>
#include <cstdint>
#include <string>
#include <string_view>

#include "engine/base/check.hpp"
#include "engine/base/result.hpp"

namespace meseta {

struct Quantity {
  std::int64_t milli = 0;

  static constexpr Quantity whole(std::int64_t n) { return {n * 1000}; }

  [[nodiscard]] constexpr bool is_whole() const { return milli % 1000 == 0; }

  // Returns this quantity minus `taken`, or 0 if `taken` is larger.
  [[nodiscard]] constexpr Quantity without(Quantity taken) const {
    return {milli > taken.milli ? milli - taken.milli : 0};
  }

  friend constexpr auto operator<=>(Quantity, Quantity) = default;
  friend constexpr Quantity operator+(Quantity a, Quantity b) { return {a.milli + b.milli}; }
  friend constexpr Quantity operator-(Quantity a, Quantity b) { return {a.milli - b.milli}; }
  constexpr Quantity& operator+=(Quantity other) { return *this = *this + other; }
  constexpr Quantity& operator-=(Quantity other) { return *this = *this - other; }

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("milli", self.milli);
  }
};

inline constexpr Quantity kQuantityMax{std::int64_t{1} << 52U};

// Returns true if the sum of `a` and `b` is at most kQuantityMax.
constexpr bool addable(Quantity a, Quantity b) { return a + b <= kQuantityMax; }

// Parses a decimal number such as `4`, `0.125` or `1e3`. Returns an error for a sign, a number
// above kQuantityMax, or a positive number that rounds to 0.
[[nodiscard]] Result<Quantity> parse_quantity(std::string_view text);

// Formats the quantity as the shortest decimal number with this value, such as `4`, `0.1` or
// `2.125`.
[[nodiscard]] std::string to_string(Quantity quantity);

}  // namespace meseta
