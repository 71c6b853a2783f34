// Faults owns the fault plan of one World and the objects that apply each group of faults.
#pragma once

#include "backends/sim/faults/clock_faults.hpp"
#include "backends/sim/faults/disk_faults.hpp"
#include "backends/sim/faults/fault_plan.hpp"
#include "backends/sim/faults/identity_faults.hpp"
#include "backends/sim/faults/leadership_faults.hpp"
#include "backends/sim/faults/network_faults.hpp"
#include "backends/sim/faults/operator_faults.hpp"
#include "backends/sim/faults/process_faults.hpp"
#include "backends/sim/faults/task_faults.hpp"

namespace meseta {

class Checkers;
class SimCast;
class SimLauncher;
class SimStore;

class Faults {
 public:
  // The parts of the world that faults act on.
  struct World {
    ProcessControl& hands;
    const SimCast& cast;
    Loop& loop;
    SimClock& clock;
    Agenda& agenda;
    SimNetwork& network;
    SimStore& store;
    SimLauncher& launcher;
    SimElection& election;
    Checkers& checkers;
  };

  // The scenario must outlive this object.
  Faults(const World& world, const Scenario& scenario, Time start);

  [[nodiscard]] const FaultPlan& plan() const { return plan_; }
  [[nodiscard]] FaultPlan& plan() { return plan_; }
  [[nodiscard]] OperatorFaults& operators() { return operators_; }
  [[nodiscard]] const Troubles& troubles() const { return troubles_; }

 private:
  Troubles troubles_;
  NetworkFaults network_;
  ProcessFaults processes_;
  ClockFaults clocks_;
  DiskFaults disks_;
  TaskFaults tasks_;
  OperatorFaults operators_;
  IdentityFaults identities_;
  LeadershipFaults leadership_;
  FaultPlan plan_;
};

}  // namespace meseta
