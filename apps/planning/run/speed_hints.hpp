// speed_hints() is the settings that would shorten the runs of a scenario much, and what each one
// changes.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct RunWork {
  std::uint64_t tasks = 0;  // Launched ones.
  std::uint64_t offers = 0;
};

// One line for each setting that the scenario allows and does not have. The best comes first.
[[nodiscard]] std::vector<std::string> speed_hints(const Scenario& scenario, RunWork work);
// The same before any run, from an estimate of its work.
[[nodiscard]] std::vector<std::string> speed_hints(const Scenario& scenario);

// About how many tasks a run submits. 0 if that is not known, or if some never end.
[[nodiscard]] std::uint64_t planned_tasks(const Scenario& scenario);

}  // namespace meseta::planning
