// RealClock reports the wall-clock time at which it was created, plus the monotonic time that has
// passed since then.
//
// So it does not jump when the system's wall clock is changed. All nodes in the process share it.
#pragma once

#include <functional>

#include "engine/ports/clock.hpp"

namespace meseta {

class RealClock final : public Clock {
 public:
  // `wake` is called with each time at which the loop asks to be woken. If the wall clock is
  // earlier than `not_before`, this clock starts at `not_before`.
  explicit RealClock(std::function<void(Time)> wake, Time not_before = {});

  [[nodiscard]] Time now() const override;
  void wake(Time at) override { wake_(at); }
  [[nodiscard]] Time local(NodeId, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId, Time local) const override { return local; }

 private:
  std::function<void(Time)> wake_;
  Duration offset_;  // The difference between this clock and the system's monotonic clock.
};

}  // namespace meseta
