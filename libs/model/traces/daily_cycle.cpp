#include "model/traces/daily_cycle.hpp"

#include <algorithm>

#include "engine/base/int128.hpp"

namespace meseta {

namespace {

// Returns `time` * `numerator` / `denominator`.
Duration stretched(Duration time, Int128 numerator, Int128 denominator) {
  return {static_cast<std::int64_t>(time.ns * numerator / denominator)};
}

}  // namespace

DailyCycle::DailyCycle(std::span<const Duration> arrivals, Duration length) {
  // rates[h] is the sum of the arrival rates of all hours before the hour h. If `even` is true, all
  // hours have the same rate.
  std::array<Int128, kHours + 1> rates{};
  std::array<std::int64_t, kHours> counts{};
  for (const Duration at : arrivals) ++counts[static_cast<std::size_t>(at % days(1) / hours(1))];
  const bool even = length < kLengthMin || arrivals.empty();
  for (std::size_t hour = 0; hour < kHours; ++hour) {
    // The last day of the recording is incomplete, so it may cover this hour only in part, or not
    // at all.
    const Duration last = length % days(1) - hours(static_cast<std::int64_t>(hour));
    const Duration seen = hours(length / days(1)) + std::clamp(last, Duration{}, hours(1));
    const Int128 rate = even ? 1 : (Int128{counts[hour]} << 64U) / seen.ns;
    rates[hour + 1] = rates[hour] + rate;
  }
  for (std::size_t hour = 0; hour <= kHours; ++hour) {
    begins_[hour] = stretched(days(1), rates[hour], rates[kHours]);
  }
}

Duration DailyCycle::even_time(Duration real) const {
  const Duration of_day = real % days(1);
  const auto hour = static_cast<std::size_t>(of_day / hours(1));
  return real - of_day + begins_[hour] +
         stretched(of_day % hours(1), (begins_[hour + 1] - begins_[hour]).ns, hours(1).ns);
}

Duration DailyCycle::real_time(Duration even) const {
  const Duration of_day = even % days(1);
  const auto* const next = std::upper_bound(begins_.begin(), begins_.end(), of_day);
  const Duration begin = *(next - 1);
  return even - of_day + hours(next - 1 - begins_.begin()) +
         stretched(of_day - begin, hours(1).ns, (*next - begin).ns);
}

}  // namespace meseta
