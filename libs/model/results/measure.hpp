// Measure is one exact number of a report, with its unit.
//
// There is no floating point. So a report is equal on all machines, and goals compare the numbers
// that the report shows.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "model/results/wide.hpp"
#include "text/numbers.hpp"

namespace meseta {

// A part of a whole, in millionths.
struct Fraction {
  std::int64_t millionths = 0;

  friend constexpr auto operator<=>(Fraction, Fraction) = default;
};

// Rounded half up. 0 if `whole` is 0. `part` can be larger than `whole`.
Fraction fraction_of(Uint128 part, Uint128 whole);

struct Measure {
  enum class Unit : std::uint8_t {
    Count,        // value
    Fraction,     // value / 1,000,000
    Thousandths,  // value / 1,000
    Seconds,      // nanoseconds, shown in seconds
    Millis,       // nanoseconds, shown in milliseconds
    Money,        // value / 1,000,000
  };

  Unit unit = Unit::Count;
  std::int64_t value = 0;
  bool present = true;  // False if there was nothing to measure.

  static constexpr Measure count(std::uint64_t n) {
    return {Unit::Count, static_cast<std::int64_t>(n)};
  }
  static constexpr Measure fraction(Fraction f) { return {Unit::Fraction, f.millionths}; }
  static constexpr Measure thousandths(std::int64_t n) { return {Unit::Thousandths, n}; }
  static constexpr Measure seconds(Duration d) { return {Unit::Seconds, d.ns}; }
  static constexpr Measure millis(Duration d) { return {Unit::Millis, d.ns}; }
  static constexpr Measure absent(Unit unit) { return {unit, 0, false}; }

  [[nodiscard]] constexpr bool is_span() const {
    return unit == Unit::Seconds || unit == Unit::Millis;
  }
  // The number that is shown is value / 10^decimals().
  [[nodiscard]] constexpr unsigned decimals() const {
    switch (unit) {
      case Unit::Count:
        return 0;
      case Unit::Fraction:
      case Unit::Millis:
      case Unit::Money:
        return 6;
      case Unit::Thousandths:
        return 3;
      case Unit::Seconds:
        return 9;
    }
    return 0;
  }

  friend bool operator==(const Measure&, const Measure&) = default;
};

// As in the summary: `2,000,000`, `58.3 %`, `12.5 ms`, `2d 3h`. `-` if there is no measurement.
std::string to_text(const Measure& measure);

}  // namespace meseta
