// SimClock keeps the simulated time, which jumps from one event to the next. It also simulates the
// inaccurate clocks of individual processes.
//
// A process's local time is an affine function of the global time, computed in integers. With an
// offset and a drift of `drift_ppb` nanoseconds per second:
//
//     local(t)  = t + offset + floor((t - start) * drift_ppb / 10^9)
//     global(l) = the least t with local(t) >= l
//
// A process reads the wall clock only once, at its start. So a step of a computer's wall clock
// never changes the `now` of a running process. The running process receives a WallStepped event
// instead, and processes that start later get a new offset.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/ports/clock.hpp"

namespace meseta {

struct Skew {
  // The local time minus the global time when the process starts. It must be within 10 years in
  // either direction.
  Duration offset;
  // The nanoseconds that the clock gains per second. The value must be greater than -10^9 and at
  // most 10^9.
  std::int64_t drift_ppb = 0;

  friend bool operator==(const Skew&, const Skew&) = default;
};

class SimClock final : public Clock {
 public:
  explicit SimClock(Time start = {}) : now_(start) {}

  [[nodiscard]] Time now() const override { return now_; }
  // Records the time at which the loop wants to be woken. This function is not inline, so that the
  // class's vtable is emitted in a translation unit that is compiled with optimisation.
  void wake(Time at) override;
  [[nodiscard]] Time local(NodeId node, Time global) const override {
    return node.value < clocks_.size() ? skewed_local(clocks_[node.value], global) : global;
  }
  [[nodiscard]] Time global(NodeId node, Time local) const override {
    return node.value < clocks_.size() ? skewed_global(clocks_[node.value], local) : local;
  }

  // Sets the simulated time to `to`, which must not be in the past.
  void advance(Time to) {
    CHECK(now_ <= to);
    now_ = to;
  }
  // Returns the wake-up time that the loop requested last, or kTimeMax if it has requested none.
  [[nodiscard]] Time wake() const { return wake_; }

  // Sets the offset and drift of a process that starts now. Without this call, the process has an
  // exact clock.
  void set_skew(NodeId node, Skew skew);
  // Moves the clock of a running process forward by `leap`, and gives it the drift `drift_ppb` from
  // now on.
  void change(NodeId node, Duration leap, std::int64_t drift_ppb);

 private:
  struct NodeClock {
    Time start;
    Skew skew;
  };

  static Time skewed_local(const NodeClock& clock, Time global);
  static Time skewed_global(const NodeClock& clock, Time local);

  Time now_;
  Time wake_ = kTimeMax;
  // The clocks of the processes, indexed by node id. The vector ends at the last node with a skew,
  // so it is empty while all clocks are exact.
  std::vector<NodeClock> clocks_;
};

}  // namespace meseta
