// WantedTask is the task that `meseta plan fit` asks about.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "engine/demand/role_demand.hpp"
#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct WantedTask {
  DemandShape needs;                // With `gpus` it has `cards`.
  std::vector<std::string> models;  // Sorted. Empty: any.
  std::string role;
  const FrameworkSpec* framework = nullptr;  // Null: every agent is offered.
  std::optional<placement::Rules> rules = {};
  std::optional<Priority> priority = {};
};

}  // namespace meseta::planning
