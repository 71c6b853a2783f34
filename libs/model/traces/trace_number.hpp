// TraceNumber is a number as people, scripts and spreadsheets write it: `12`, `12.0`, `-0.5`,
// `1.2E+7`.
//
// It is exact up to billionths. Further decimals are cut off.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

// Both parts have the sign of the number: -1.5 is {-1, -500'000'000}.
struct TraceNumber {
  std::int64_t whole = 0;
  std::int64_t billionths = 0;

  [[nodiscard]] bool negative() const { return whole < 0 || billionths < 0; }
  friend bool operator==(const TraceNumber&, const TraceNumber&) = default;
};

// Nullopt for other texts, and for numbers whose whole part has more than 18 digits.
[[nodiscard]] std::optional<TraceNumber> read_trace_number(std::string_view text);

}  // namespace meseta
