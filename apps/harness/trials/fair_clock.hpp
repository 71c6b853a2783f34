// FairClock measures the time that a framework has had to work: real time, minus the delays that a
// busy machine has caused.
//
// 1. The clock advances by at most kTick for each call of tick(), so the time by which a tick is
//    late does not count.
// 2. Time that is passed to excuse() is subtracted from the following ticks, but a tenth of each
//    tick always counts. So even a framework that overloads the machine itself gets a verdict.
#pragma once

#include <algorithm>

#include "engine/base/time.hpp"

namespace meseta::harness {

class FairClock {
 public:
  static constexpr Duration kTick = milliseconds(100);
  // The maximum amount of excused time that can accumulate.
  static constexpr Duration kExcusedMax = seconds(5);

  // Returns the time on this clock. `real` is the real time that has elapsed since the start.
  [[nodiscard]] Time now(Duration real) const { return base_ + std::min(real - ticked_, step_); }

  void tick(Duration real) {
    base_ = now(real);
    ticked_ = real;
    const Duration taken = std::min(excused_, nanoseconds(kTick.ns * 9 / 10));
    excused_ = excused_ - taken;
    step_ = kTick - taken;
  }

  void excuse(Duration span) { excused_ = std::min(excused_ + span, kExcusedMax); }

 private:
  Time base_;
  Duration ticked_;
  Duration step_;
  Duration excused_;
};

}  // namespace meseta::harness
