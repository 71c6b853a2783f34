// Measure is one exact number in a report, together with its unit.
//
// Measures use no floating point. A report is therefore identical on all machines, and goals
// compare exactly the numbers that the report shows.
#pragma once

#include <cstdint>
#include <string>

#include "engine/base/int128.hpp"
#include "engine/base/time.hpp"
#include "model/results/wide.hpp"
#include "text/numbers.hpp"

namespace meseta {

// A ratio, stored in millionths.
struct Fraction {
  std::int64_t millionths = 0;

  friend constexpr auto operator<=>(Fraction, Fraction) = default;
};

// Returns part / whole, rounded half up to a millionth. Returns 0 if `whole` is 0. `part` may be
// larger than `whole`.
Fraction fraction_of(Uint128 part, Uint128 whole);

struct Measure {
  enum class Unit : std::uint8_t {
    Count,        // `value` is a plain count.
    Fraction,     // `value` is in millionths.
    Thousandths,  // `value` is in thousandths.
    Seconds,      // `value` is in nanoseconds, and is shown in seconds.
    Millis,       // `value` is in nanoseconds, and is shown in milliseconds.
    Money,        // `value` is in millionths of the currency.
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
  // Returns the number of decimal places in `value`: the number to show is value / 10^decimals().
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

// Formats the measure for the text summary, such as `2,000,000`, `58.3 %`, `12.5 ms` or `2d 3h`.
// Returns `-` if there is no measurement.
std::string to_text(const Measure& measure);

}  // namespace meseta
