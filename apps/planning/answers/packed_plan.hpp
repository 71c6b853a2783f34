// PackedPlan holds the inputs and the output helpers that `meseta plan shrink` and `meseta plan
// buy` share when they pack the tasks of one cluster state.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "planning/answers/state_source.hpp"
#include "planning/search/domain_loss_check.hpp"

namespace meseta::planning {

struct PackedPlan {
  // Sets `answer.certainty`, and adds notes and a table that say for which failures the plan keeps
  // spare capacity.
  void describe(Answer& answer, const std::vector<ExposedTask>& exposed, std::uint64_t held_back,
                bool places_waiting = false) const;
  // write() and write_task() add keys to the JSON object that is currently open.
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
