#include "api/codec/numbers.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <cmath>

namespace meseta::api {

namespace {

constexpr double kNanosecondsInSecond = 1e9;
constexpr double kThousandthsInUnit = 1000;

}  // namespace

Result<Duration> duration(double seconds) {
  // The comparison is negated so that NaN is refused too.
  if (!(seconds >= 0)) return refuse("expected 0 or more seconds, not " + to_string(seconds));
  const double most = static_cast<double>(kDurationMax.ns);
  return Duration{static_cast<std::int64_t>(std::min(seconds * kNanosecondsInSecond, most))};
}

Result<Quantity> quantity(double value) {
  const double milli = std::round(value * kThousandthsInUnit);
  // The comparison is negated so that NaN is refused too.
  if (!(milli >= 0 && milli <= static_cast<double>(kQuantityMax.milli))) {
    return refuse("expected 0 to " + meseta::to_string(kQuantityMax) + ", not " + to_string(value));
  }
  return Quantity{static_cast<std::int64_t>(milli)};
}

std::string to_string(double value) {
  std::array<char, 32> text{};
  const auto end = std::to_chars(text.data(), text.data() + text.size(), value).ptr;
  return {text.data(), end};
}

}  // namespace meseta::api
