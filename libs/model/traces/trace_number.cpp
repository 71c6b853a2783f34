#include "model/traces/trace_number.hpp"

#include <cstddef>

#include "engine/resources/decimal.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kWholeDigitsMax = 18;
constexpr std::int64_t kFractionDigits = 9;

// Returns the number that the digits at the indices [from, to) of `decimal.digits` form. An index
// outside of the digits counts as the digit 0.
std::int64_t digits_of(const Decimal& decimal, std::int64_t from, std::int64_t to) {
  std::int64_t number = 0;
  for (std::int64_t i = from; i < to; ++i) {
    const bool given = 0 <= i && i < static_cast<std::int64_t>(decimal.digits.size());
    number = number * 10 + (given ? decimal.digits[static_cast<std::size_t>(i)] - '0' : 0);
  }
  return number;
}

}  // namespace

std::optional<TraceNumber> read_trace_number(std::string_view text) {
  const bool negative = text.starts_with('-');
  if (negative) text.remove_prefix(1);
  const int sign = negative ? -1 : 1;
  if (text.size() <= kWholeDigitsMax) {
    // Try a plain integer first, because nearly all numbers in traces are integers.
    if (const auto whole = read_number(text)) {
      return TraceNumber{static_cast<std::int64_t>(*whole) * sign, 0};
    }
  }
  const auto decimal = read_decimal(text);
  if (!decimal) return std::nullopt;
  if (decimal->digits.empty()) return TraceNumber{};
  if (decimal->point > kWholeDigitsMax) return std::nullopt;
  return TraceNumber{digits_of(*decimal, 0, decimal->point) * sign,
                     digits_of(*decimal, decimal->point, decimal->point + kFractionDigits) * sign};
}

}  // namespace meseta
