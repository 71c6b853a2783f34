// IdentityFaults simulates the faults that make it hard for masters to recognize agents and
// frameworks: the registry is lost or restored from a backup, or an agent belongs to another
// cluster or runs the previous release.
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

// Returns the id of the scenario's cluster. The id is unset if the scenario has no identity fault,
// so that the runs of such scenarios are not affected by cluster ids.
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
  // The original disk of an agent, saved while a fault has given the agent a disk from another
  // cluster.
  struct OwnDisk {
    std::uint32_t faults = 0;  // The number of active OtherCluster faults on this agent.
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
  std::map<std::uint32_t, OwnDisk> own_disks_;  // Keyed by the agent's index.
};

}  // namespace meseta
