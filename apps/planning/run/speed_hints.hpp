// speed_hints() suggests settings that would make a scenario's simulation much faster, and says how
// each setting affects the results.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "model/scenario/scenario.hpp"

namespace meseta::planning {

struct RunWork {
  std::uint64_t tasks = 0;  // The number of tasks that were launched.
  std::uint64_t offers = 0;
};

// Returns one line for each faster setting that the scenario allows but does not use yet, with the
// most effective first. `work` is what a run has done so far.
[[nodiscard]] std::vector<std::string> speed_hints(const Scenario& scenario, RunWork work);
// Returns the hints for a scenario that has not run yet, based on an estimate of its tasks and
// offers.
[[nodiscard]] std::vector<std::string> speed_hints(const Scenario& scenario);

// Returns roughly how many tasks a run submits. Returns 0 if the number is unknown, or if some
// tasks never end.
[[nodiscard]] std::uint64_t planned_tasks(const Scenario& scenario);

}  // namespace meseta::planning
