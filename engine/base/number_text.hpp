// These functions parse and print numbers as people write them in files and flags: durations,
// probabilities and numbers with a few decimals.
//
// The numbers are stored as integers and cannot be negative. A parser returns no value if the text
// contains anything besides the number.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace meseta {

// Parses a duration such as `15s`, `1.5h`, `1h30m`, `500us` or `10mins`, and returns it in
// nanoseconds.
[[nodiscard]] std::optional<std::int64_t> parse_duration(std::string_view text);
// Formats a duration in the largest unit, up to hours, that gives a whole number. For example, 1.5
// hours is printed as `90m`.
[[nodiscard]] std::string print_duration(std::int64_t ns);

// Parses a probability such as `0.5%` or `1 in 200`, and returns it in millionths. Returns no value
// for a probability above 1, or for one that is above 0 but less than a millionth.
[[nodiscard]] std::optional<std::int64_t> parse_odds(std::string_view text);
// Formats a probability as a percentage, such as `0.5%`.
[[nodiscard]] std::string print_odds(std::int64_t millionths);

// Parses a number such as `2` or `0.125`, and returns it in thousandths.
[[nodiscard]] std::optional<std::int64_t> parse_thousandths(std::string_view text);

}  // namespace meseta
