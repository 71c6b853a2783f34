#include "model/results/goal_value.hpp"

#include <optional>

#include "engine/base/number_text.hpp"

namespace meseta {

namespace {

constexpr std::size_t kDigitsMax = 18;  // A number with at most this many digits fits in 64 bits.
constexpr unsigned kDecimalsMax = 9;

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }

// Parses a number such as `12` or `12.5` at the start of `text`, and removes it from `text`.
// Returns nullopt if there is no number, or if the number has too many digits.
std::optional<GoalValue> take_number(std::string_view& text) {
  GoalValue value;
  std::size_t digits = 0;
  bool fraction = false;
  std::size_t size = 0;
  for (; size < text.size(); ++size) {
    const char c = text[size];
    if (c == '.' && !fraction && size > 0 && size + 1 < text.size() && is_digit(text[size + 1])) {
      fraction = true;
      continue;
    }
    if (!is_digit(c)) break;
    if (++digits > kDigitsMax || (fraction && ++value.decimals > kDecimalsMax)) return std::nullopt;
    value.bound = value.bound * 10 + (c - '0');
  }
  if (digits == 0) return std::nullopt;
  text.remove_prefix(size);
  return value;
}

}  // namespace

std::expected<GoalValue, std::string> parse_goal_value(std::string_view text,
                                                       const Measure& measure) {
  const auto expected = [](const char* what) { return std::unexpected<std::string>(what); };
  if (measure.is_span()) {
    if (const auto ns = parse_duration(text)) return GoalValue{*ns, 0};
    return expected("a duration such as 5s or 1h30m");
  }
  const bool counted = measure.unit == Measure::Unit::Count;
  const bool percent = measure.unit == Measure::Unit::Fraction && text.ends_with('%');
  if (percent) text.remove_suffix(1);
  const auto value = take_number(text);
  if (value && text.empty() && !(counted && value->decimals > 0)) {
    return GoalValue{value->bound, value->decimals + (percent ? 2 : 0)};
  }
  if (counted) return expected("an integer such as 100");
  if (measure.unit == Measure::Unit::Fraction) {
    return expected("a percentage such as 85%, or a decimal such as 0.85");
  }
  return expected("a decimal such as 12.5");
}

}  // namespace meseta
