// Backend is a way to run a scenario: either in the simulator or with real tasks.
#pragma once

#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "planning/run/progress.hpp"
#include "planning/run/run_histories.hpp"
#include "planning/run/run_outcome.hpp"
#include "planning/run/run_plan.hpp"
#include "planning/run/unsupported.hpp"

namespace meseta::cli {
struct RunOptions;
}

namespace meseta::planning {

struct Backend {
  std::string name;
  // Runs the scenario, and records its events in `histories`.
  Result<RunOutcome> (*run)(const RunPlan& plan, const cli::RunOptions& options,
                            RunHistories& histories, Progress& progress);
  // Removes the parts that this backend does not support from the scenario, and returns a list of
  // them. It is null if the backend supports everything.
  std::vector<Unsupported> (*strip)(Scenario& scenario) = nullptr;
};

}  // namespace meseta::planning
