#include "engine/limiter/qps.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"
#include "engine/limiter/rate_limiter.hpp"
#include "engine/resources/decimal.hpp"
#include "engine/resources/text_cursor.hpp"

namespace meseta {

namespace {

constexpr std::size_t kDigitsMax = 18;

Uint128 power_of_ten(std::int64_t exponent) {
  Uint128 power = 1;
  for (std::int64_t i = 0; i < exponent; ++i) power *= 10;
  return power;
}

}  // namespace

Result<Duration> parse_qps(std::string_view text) {
  const auto refuse_it = [&](std::string_view why) {
    return refuse(quote_input(text) + " " + std::string(why));
  };
  const bool negative = text.starts_with('-');
  auto decimal = read_decimal(negative ? text.substr(1) : text);
  if (!decimal) return refuse_it("is not a number; expected a value such as 100 or 0.5");
  std::string& digits = decimal->digits;
  if (negative || digits.empty()) return refuse_it("must be more than 0");
  while (digits.back() == '0') digits.pop_back();
  if (digits.size() > kDigitsMax) return refuse_it("is too long; expected at most 18 digits");

  constexpr std::string_view kTooLarge =
      "is too large; expected at most 1000000000 calls per second";
  constexpr std::string_view kTooSmall =
      "is too small; expected at least 0.000277777777777778 (one call per hour)";
  // These bounds keep all products below within 10^9 * 10^21, which fits into 128 bits.
  if (decimal->point > 10) return refuse_it(kTooLarge);
  if (decimal->point < -3) return refuse_it(kTooSmall);
  std::uint64_t mantissa = 0;
  for (const char c : digits) mantissa = mantissa * 10 + static_cast<std::uint64_t>(c - '0');
  const std::int64_t exponent = decimal->point - static_cast<std::int64_t>(digits.size());
  const Uint128 numerator = power_of_ten(9 + std::max<std::int64_t>(-exponent, 0));
  const Uint128 denominator = mantissa * power_of_ten(exponent);
  CHECK(denominator > 0);
  if (denominator > numerator) return refuse_it(kTooLarge);
  const Uint128 interval = (numerator + denominator - 1) / denominator;
  if (interval > static_cast<Uint128>(kRateIntervalMax.ns)) return refuse_it(kTooSmall);
  return nanoseconds(static_cast<std::int64_t>(interval));
}

}  // namespace meseta
