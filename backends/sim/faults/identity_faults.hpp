// IdentityFaults is the faults after which masters must recognize agents and frameworks: their
// registry was lost, or the agent is one of another cluster or of the previous release.
#pragma once

#include <map>
#include <vector>

#include "backends/sim/faults/group.hpp"
#include "backends/sim/faults/operator_faults.hpp"
#include "backends/sim/faults/process_faults.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta {

class Checkers;
class SimStore;

inline constexpr ClusterId kSimulatedCluster{0xc0ffee01};

// The id of the scenario's cluster. Without such faults it has none, so that the runs of older
// scenarios stay the same.
[[nodiscard]] ClusterId cluster_of(const Scenario& scenario);

class IdentityFaults final : public FaultGroup {
 public:
  IdentityFaults(ProcessControl& control, const ScenarioComponents& cast, SimStore& store,
                 Checkers& checkers, ProcessFaults& processes, OperatorFaults& operators)
      : control_(control),
        cast_(cast),
        store_(store),
        checkers_(checkers),
        processes_(processes),
        operators_(operators) {}

  void begin(const Fault& fault, Time now) override;
  void heal(const Fault& fault, Time now) override;

 private:
  // The own disk of an agent that has one of another cluster.
  struct OwnDisk {
    std::uint32_t faults = 0;  // The active ones.
    std::vector<Ref<Record>> records;
  };

  void restore_registry(const Fault& fault, Time now);
  void enter_other_cluster(std::uint32_t agent);
  void leave_other_cluster(std::uint32_t agent);

  ProcessControl& control_;
  const ScenarioComponents& cast_;
  SimStore& store_;
  Checkers& checkers_;
  ProcessFaults& processes_;
  OperatorFaults& operators_;
  std::map<std::uint32_t, OwnDisk> own_disks_;  // By agent.
};

}  // namespace meseta
