// RealClock is the time of the wall clock when the process began, plus the time since then.
//
// So it does not jump when the wall clock is set. All nodes of the process share it.
#pragma once

#include <functional>

#include "engine/ports/clock.hpp"

namespace meseta {

class RealClock final : public Clock {
 public:
  // `wake` is called with each instant that the loop asks for. The clock begins at `not_before` if
  // the wall clock is behind that.
  explicit RealClock(std::function<void(Time)> wake, Time not_before = {});

  [[nodiscard]] Time now() const override;
  void wake(Time at) override { wake_(at); }
  [[nodiscard]] Time local(NodeId, Time global) const override { return global; }
  [[nodiscard]] Time global(NodeId, Time local) const override { return local; }

 private:
  std::function<void(Time)> wake_;
  Duration offset_;  // From the monotonic clock.
};

}  // namespace meseta
