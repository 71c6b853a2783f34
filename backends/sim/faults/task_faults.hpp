// TaskFaults simulates the fault in which many tasks of an agent fail at once. All other faults of
// tasks are entries in Troubles, which the launcher looks up.
#pragma once

#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_control.hpp"

namespace meseta {

class SimLauncher;

class TaskFaults final : public FaultGroup {
 public:
  TaskFaults(const ProcessControl& control, SimLauncher& launcher)
      : control_(control), launcher_(launcher) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault&, Time) override {}

 private:
  const ProcessControl& control_;
  SimLauncher& launcher_;
};

}  // namespace meseta
