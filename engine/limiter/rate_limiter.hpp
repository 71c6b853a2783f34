// RateLimiter hands out permits with a minimum interval between them.
//
// The first permit is available at once. Idle time is not saved up for later bursts:
//
//     acquire    A    B C                     D
//     time     --+----+-+---------------------+--->        interval = |--------|
//     permit     A        B        C          D
//
// So any time window of length w contains at most w / interval + 1 permits. The only state is the
// time of the latest permit. A queue should acquire each permit only when it is due, at earliest(),
// because a permit that was acquired in advance cannot be returned.
//
// The owner must ensure that `now` never decreases, and must not acquire permits more than
// kPermitAheadMax in advance.
#pragma once

#include <optional>

#include "engine/base/time.hpp"

namespace meseta {

inline constexpr Duration kRateIntervalMin = nanoseconds(1);
inline constexpr Duration kRateIntervalMax = hours(1);

// How far in advance a permit may be acquired: the time that a million permits take at the slowest
// rate.
inline constexpr Duration kPermitAheadMax = kRateIntervalMax * 1'000'000;

class RateLimiter {
 public:
  // `interval` must be between kRateIntervalMin and kRateIntervalMax, inclusive.
  explicit RateLimiter(Duration interval);

  // Returns the time of the next permit, which is `now` or later, without acquiring the permit.
  [[nodiscard]] Time earliest(Time now) const;

  // Acquires the next permit and returns its time, which may be later than `now`.
  Time acquire(Time now);

  // Changes the interval. The new interval already applies between the latest permit and the next
  // permit.
  void set_interval(Duration interval);
  [[nodiscard]] Duration interval() const { return interval_; }

 private:
  Duration interval_;
  // The time of the latest permit, or nullopt before the first permit.
  std::optional<Time> latest_;
};

}  // namespace meseta
