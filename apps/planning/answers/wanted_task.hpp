// WantedTask is the task that `meseta plan fit` asks about.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct WantedTask {
  // The resources that the task needs. If they include `gpus`, then `needs.cards` must be set.
  DemandShape needs;
  // The sorted GPU models that the task accepts. An empty list accepts any model.
  std::vector<std::string> models;
  std::string role;
  // The framework whose constraints restrict the agents that the task can use. If it is null, no
  // agent is excluded.
  const FrameworkSpec* framework = nullptr;
  std::optional<placement::Rules> rules = {};
  std::optional<Priority> priority = {};
};

}  // namespace meseta::planning
