#include "harness/world/pace.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/int128.hpp"

namespace meseta::harness {

namespace {

constexpr Duration kLagWindow = seconds(3);

}  // namespace

void Pace::start(Time real, Time simulated) {
  real_ = real;
  measured_ = real;
  simulated_ = simulated;
}

Duration Pace::to_simulated(Duration real) const {
  return {static_cast<std::int64_t>(
      std::min<Int128>(Int128{real.ns} * speed_milli_ / 1000, kSpanMax.ns))};
}

Duration Pace::to_real(Duration simulated) const {
  return {
      static_cast<std::int64_t>((Int128{simulated.ns} * 1000 + speed_milli_ - 1) / speed_milli_)};
}

Time Pace::real_time_of(Time simulated) const {
  return real_ + to_real(std::min(simulated - simulated_, kSpanMax));
}

Time Pace::due(Time real, Time next) {
  if (const Duration excess = real - real_time_of(next) - kBehindMax; excess > Duration{}) {
    real_ = real_ + excess;
    total_lag_ = total_lag_ + excess;
  }
  const Duration age = to_simulated(real - real_);
  if (age < kSpanMax) return simulated_ + age;
  speed_milli_ = 1000;
  start(real, simulated_ + age);
  return simulated_;
}

std::optional<std::int64_t> Pace::take_lag(Time real) {
  const Duration window = real - measured_;
  if (window < kLagWindow) return std::nullopt;
  measured_ = real;
  const Duration lost = std::min(window, total_lag_ - std::exchange(lag_before_, total_lag_));
  if (lost < window / 5 || real < quiet_until_) return std::nullopt;
  quiet_until_ = real + minutes(1);
  return static_cast<std::int64_t>(Int128{speed_milli_} * (window - lost).ns / window.ns);
}

}  // namespace meseta::harness
