// SimCast creates the components of a scenario for the simulator. It makes frameworks misbehave as
// the scenario's faults specify.
#pragma once

#include "backends/sim/topology.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class SimCast final : public ScenarioComponents {
 public:
  // The arguments are passed on to the constructor of ScenarioComponents.
  SimCast(const Scenario& scenario, std::uint64_t seed, Census& census)
      : ScenarioComponents(scenario, seed, census),
        scenario_(scenario),
        topology_(scenario.cluster) {}

  [[nodiscard]] const Topology& topology() const { return topology_; }

 private:
  std::shared_ptr<SchedulerPolicy> wrap_policy(std::uint32_t framework,
                                               std::shared_ptr<SchedulerPolicy> policy) override;

  const Scenario& scenario_;
  Topology topology_;
};

}  // namespace meseta
