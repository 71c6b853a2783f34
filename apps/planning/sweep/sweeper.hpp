// sweep_rows() obtains the result of each run of a sweep. It reads the result from the output
// folder, waits for another process that shares the folder to compute it, or simulates the run
// itself.
#pragma once

#include <cstddef>
#include <vector>

#include "planning/sweep/row_folder.hpp"
#include "planning/sweep/sweep_plan.hpp"

namespace meseta::planning {

struct SweptRows {
  std::vector<Row> rows;      // The result of each run.
  std::size_t simulated = 0;  // The number of runs that this process simulated itself.
};

// Returns the results of all runs. `folder` is null if --out was not given. A run that crashes
// produces a row with Row::error set.
[[nodiscard]] Result<SweptRows> sweep_rows(const SweepPlan& plan, RowFolder* folder);
// Returns the results of the runs like sweep_rows(), but may need fewer seeds. If the user has not
// chosen the seeds, and every seed replays the same job log without faults or goals, it first runs
// two seeds. If more seeds cannot change the result, it removes the other seeds from `plan`.
[[nodiscard]] Result<SweptRows> sweep_needed_seeds(SweepPlan& plan, RowFolder* folder);

}  // namespace meseta::planning
