// PackedPlan is what `plan shrink` and `plan buy` share when they place the tasks of one state.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/answers/state_source.hpp"
#include "planning/search/survival.hpp"

namespace meseta::planning {

struct PackedPlan {
  // Sets the certainty, and adds what the plan does about failures.
  void describe(Answer& answer, const std::vector<ExposedTask>& exposed, std::uint64_t held_back,
                bool places_waiting = false) const;
  // These two add keys to the open object.
  void write(JsonWriter& json, const std::vector<ExposedTask>& exposed,
             std::uint64_t held_back) const;
  void write_task(JsonWriter& json, std::uint32_t task) const;

  StateSource source;
  ClusterState state;
  Selection kept;
  DomainRule domains;
  std::uint32_t effort_percent = 100;
  std::vector<std::string> frameworks;
};

}  // namespace meseta::planning
