// keeps_volumes() returns true if the simulated agents of a scenario store the contents of
// persistent volumes. In other scenarios, agents only account for the resources of volumes, as the
// recorded histories of those scenarios expect.
#pragma once

#include <algorithm>

#include "model/scenario/scenario.hpp"
#include "model/workload/volume_churn.hpp"

namespace meseta {

[[nodiscard]] inline bool keeps_volumes(const Scenario& scenario) {
  if (!scenario.frameworks.empty() && !scenario.frameworks.back().changes.empty()) {
    for (const services::ServiceSpec& spec :
         scenario.frameworks.back().changes.front().stack.services) {
      if (!spec.task.data.empty()) return true;
    }
  }
  return std::any_of(scenario.frameworks.begin(), scenario.frameworks.end(),
                     [](const FrameworkSpec& one) { return one.policy == VolumeChurn::kName; });
}

// Returns true if a change in the scenario transfers the data of a service. Only in such scenarios
// do the simulated agents have volume guards and answer orders about volumes.
[[nodiscard]] inline bool moves_data(const Scenario& scenario) {
  return !scenario.frameworks.empty() &&
         std::ranges::any_of(scenario.frameworks.back().changes, &services::Change::transfers);
}

}  // namespace meseta
