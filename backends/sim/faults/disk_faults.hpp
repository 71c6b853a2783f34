// DiskFaults simulates the fault in which a process crashes in the middle of a write.
//
// All other disk faults need no code here. They are entries in Troubles, which the store looks up.
#pragma once

#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/process_faults.hpp"

namespace meseta {

class SimStore;

class DiskFaults final : public FaultGroup {
 public:
  DiskFaults(const ProcessControl& control, SimStore& store, ProcessFaults& processes)
      : control_(control), store_(store), processes_(processes) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time now) override;

 private:
  const ProcessControl& control_;
  SimStore& store_;
  ProcessFaults& processes_;
};

}  // namespace meseta
