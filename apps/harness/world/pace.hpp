// Pace is the relation between real time and the time of a live world.
//
// The world may fall behind by kBehindMax, and catches up. More than that is lost. So no span of
// simulated time passes faster than the speed says, by more than kBehindMax.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/time.hpp"

namespace meseta::harness {

class Pace {
 public:
  static constexpr Duration kBehindMax = milliseconds(50);
  // Of simulated spans, so that times do not overflow. A world of this age goes on in real time.
  static constexpr Duration kSpanMax = days(36'500);

  explicit Pace(std::int64_t speed_milli) : speed_milli_(speed_milli) {}

  void start(Time real, Time simulated);

  // The simulated time that is due at `real`. `next` is the earliest that is not done.
  [[nodiscard]] Time due(Time real, Time next);
  // The first real instant at which the simulated one is due.
  [[nodiscard]] Time when(Time simulated) const;

  [[nodiscard]] std::int64_t speed_milli() const { return speed_milli_; }
  [[nodiscard]] Duration to_simulated(Duration real) const;
  [[nodiscard]] Duration to_real(Duration simulated) const;
  [[nodiscard]] Duration lost() const { return lost_; }
  // The speed of the last seconds, if it was clearly too low. At most once a minute.
  [[nodiscard]] std::optional<std::int64_t> take_lag(Time real);

 private:
  std::int64_t speed_milli_;
  Time real_;  // At this instant `simulated_` is due.
  Time simulated_;
  Duration lost_;
  Time measured_;  // By take_lag(), when `lost_before_` was lost.
  Duration lost_before_;
  Time quiet_until_;
};

}  // namespace meseta::harness
