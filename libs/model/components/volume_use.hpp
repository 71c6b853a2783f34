// keeps_volumes() is whether the simulated agents of a scenario have the data of volumes. In other
// scenarios they only account for volumes, as their recorded histories expect.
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

// Only then do simulated agents have guards of volumes, and answer orders about them.
[[nodiscard]] inline bool moves_data(const Scenario& scenario) {
  return !scenario.frameworks.empty() &&
         std::ranges::any_of(scenario.frameworks.back().changes, &services::Change::transfers);
}

}  // namespace meseta
