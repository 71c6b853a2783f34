// FairClock is the time that a framework has had: real time, without what a busy machine took.
//
// 1. It moves by one kTick for each tick() at most, so the time by which a tick is late is left
// out.
// 2. What is excused is taken from the next ticks, but a tenth of each counts. So a framework that
//    keeps the machine busy by itself gets a verdict, too.
#pragma once

#include <algorithm>

#include "engine/base/time.hpp"

namespace meseta::harness {

class FairClock {
 public:
  static constexpr Duration kTick = milliseconds(100);
  static constexpr Duration kExcusedMax = seconds(5);  // That is saved up.

  // `real` is the time since the start.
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
