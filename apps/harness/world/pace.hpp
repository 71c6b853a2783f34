// Pace converts between real time and the simulated time of a LiveWorld.
//
// The simulation may fall behind by up to kBehindMax and then catch up. Any greater delay is never
// made up. So a span of simulated time takes at most kBehindMax less real time than the speed
// implies.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/time.hpp"

namespace meseta::harness {

class Pace {
 public:
  static constexpr Duration kBehindMax = milliseconds(50);
  // The maximum simulated span, which keeps times from overflowing. Once a simulation reaches this
  // age, it continues at real-time speed.
  static constexpr Duration kSpanMax = days(36'500);

  explicit Pace(std::int64_t speed_milli) : speed_milli_(speed_milli) {}

  void start(Time real, Time simulated);

  // Returns the simulated time that should be reached at the real time `real`. `next` is the time
  // of the earliest event that has not been handled.
  [[nodiscard]] Time due(Time real, Time next);
  // Returns the earliest real time at which the time `simulated` is due.
  [[nodiscard]] Time real_time_of(Time simulated) const;

  [[nodiscard]] std::int64_t speed_milli() const { return speed_milli_; }
  [[nodiscard]] Duration to_simulated(Duration real) const;
  [[nodiscard]] Duration to_real(Duration simulated) const;
  [[nodiscard]] Duration total_lag() const { return total_lag_; }
  // Returns the actual speed over the last few seconds if it was at least 20% too low, and
  // otherwise nothing. A value is returned at most once a minute.
  [[nodiscard]] std::optional<std::int64_t> take_lag(Time real);

 private:
  std::int64_t speed_milli_;
  Time real_;  // The real time that corresponds to the simulated time `simulated_`.
  Time simulated_;
  Duration total_lag_;
  // The real time of the last measurement by take_lag(). `lag_before_` is the value that
  // `total_lag_` had then.
  Time measured_;
  Duration lag_before_;
  Time quiet_until_;
};

}  // namespace meseta::harness
