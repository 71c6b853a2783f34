// sweep_rows() gets the row of each run of a sweep: from the folder, from another process that
// works in it, or by simulating.
#pragma once

#include <cstddef>
#include <vector>

#include "planning/sweep/row_folder.hpp"
#include "planning/sweep/sweep_plan.hpp"

namespace meseta::planning {

struct SweptRows {
  std::vector<Row> rows;      // By run.
  std::size_t simulated = 0;  // By this process.
};

// `folder` is null without --out. A run that crashes is a row with an error.
[[nodiscard]] Result<SweptRows> sweep_rows(const SweepPlan& plan, RowFolder* folder);
// Works like sweep_rows(), but begins with two seeds if the user has named none and each seed
// replays the same log without faults or goals. If more seeds cannot matter, it removes them from
// the plan.
[[nodiscard]] Result<SweptRows> sweep_needed_seeds(SweepPlan& plan, RowFolder* folder);

}  // namespace meseta::planning
