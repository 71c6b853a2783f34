// ClockFaults simulates the faults of clocks: a clock drifts, jumps ahead, or is set to a wrong
// time.
#pragma once

#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_faults.hpp"

namespace meseta {

class Loop;

// Returns the clock skew of a process that starts at `place` now. `skew` is the skew that the
// process would have without faults.
Skew skew_with(const Troubles& troubles, Place place, Skew skew, Time now);

class ClockFaults final : public FaultGroup {
 public:
  ClockFaults(const ProcessControl& control, Loop& loop, SimClock& clock, ProcessFaults& processes)
      : control_(control), loop_(loop), clock_(clock), processes_(processes) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time) override { change(fault, {}); }

 private:
  void change(const Fault& fault, Duration leap);

  const ProcessControl& control_;
  Loop& loop_;
  SimClock& clock_;
  ProcessFaults& processes_;
};

}  // namespace meseta
