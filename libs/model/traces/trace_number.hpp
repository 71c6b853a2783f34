// A TraceNumber is a decimal number from a trace file, in any form that people, scripts and
// spreadsheets write: `12`, `12.0`, `-0.5` or `1.2E+7`.
//
// It is exact to nine decimal places. Further decimals are truncated.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace meseta {

// A decimal number, split into its whole part and its fraction. Both parts have the sign of the
// number, so -1.5 is {-1, -500'000'000}.
struct TraceNumber {
  std::int64_t whole = 0;
  std::int64_t billionths = 0;

  [[nodiscard]] bool negative() const { return whole < 0 || billionths < 0; }
  friend bool operator==(const TraceNumber&, const TraceNumber&) = default;
};

// Parses a decimal number. Returns nullopt if `text` is not a number, or if its whole part has more
// than 18 digits.
[[nodiscard]] std::optional<TraceNumber> read_trace_number(std::string_view text);

}  // namespace meseta
