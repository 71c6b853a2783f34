#include "engine/resources/decimal.hpp"

#include <algorithm>
#include <cstddef>

namespace meseta {

namespace {

constexpr std::int64_t kExponentMax = 9999;  // Larger exponents are clamped to this value.

std::optional<std::int64_t> read_exponent(std::string_view text) {
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  if (text.empty()) return std::nullopt;
  std::int64_t exponent = 0;
  for (const char c : text) {
    if (c < '0' || c > '9') return std::nullopt;
    exponent = std::min(exponent * 10 + (c - '0'), kExponentMax);
  }
  return negative ? -exponent : exponent;
}

}  // namespace

std::optional<Decimal> read_decimal(std::string_view text) {
  Decimal decimal;
  bool after_point = false;
  bool any = false;
  std::size_t at = 0;
  for (; at < text.size(); ++at) {
    const char c = text[at];
    if (c == '.' && !after_point) {
      after_point = true;
      continue;
    }
    if (c < '0' || c > '9') break;
    any = true;
    const bool leading_zero = c == '0' && decimal.digits.empty();
    if (!leading_zero) decimal.digits += c;
    if (!after_point && !leading_zero) ++decimal.point;
    if (after_point && leading_zero) --decimal.point;
  }
  if (!any) return std::nullopt;
  if (at < text.size()) {
    if (text[at] != 'e' && text[at] != 'E') return std::nullopt;
    const auto exponent = read_exponent(text.substr(at + 1));
    if (!exponent) return std::nullopt;
    decimal.point += *exponent;
  }
  return decimal;
}

}  // namespace meseta
