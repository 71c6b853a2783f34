// SweepPlan is the validated description of all runs of a sweep, and says where their results are
// written.
//
// Runs are numbered consecutively: first all seeds of the first cell, then all seeds of the second
// cell, and so on.
#pragma once

#include <cstddef>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "planning/sweep/cell.hpp"
#include "planning/sweep/grid.hpp"
#include "planning/trials/seeds.hpp"

namespace meseta::planning {

inline constexpr std::size_t kSweepRunsMax = 100'000;

struct SweepPlan {
  std::string scenario_path;
  std::string command;  // The command line, reduced to the flags on which the results depend.
  Grid grid;
  // For each cell, the overrides that are applied to the scenario.
  std::vector<std::vector<std::string>> overrides;
  std::vector<Cell> cells;
  std::vector<Column> columns;  // The result columns of all cells, without duplicates.
  // The names of the columns to show. If the list is empty, the default columns are shown.
  std::vector<std::string> shown;
  Seeds seeds;
  unsigned jobs = 1;
  std::optional<std::string> out;
  Duration take_over_after;
  bool json = false;
  // True if this process prints progress and results. If a launcher starts several processes
  // (ranks) for one sweep, only the first prints.
  bool speaks = true;
  ReplayError replay = {};
  // The error of the trace replay for each wait metric, keyed by the metric's name.
  std::map<std::string, ReplayError> wait_errors = {};
  // True if the user has chosen `seeds`. If false, a sweep that replays a job log may stop after
  // fewer seeds.
  bool seeds_given = true;
  // True if the sweep stopped after fewer seeds than the default, because more seeds could not
  // change the result.
  bool stopped_early = false;

  [[nodiscard]] std::size_t runs() const { return cells.size() * seeds.count(); }
  [[nodiscard]] std::size_t cell_of(std::size_t run) const { return run / seeds.count(); }
  [[nodiscard]] std::uint64_t seed_of(std::size_t run) const {
    return seeds.first + run % seeds.count();
  }
};

struct SweepValues {
  // The overrides that apply to all cells, each in the form `PATH=VALUE`.
  std::vector<std::string> set;
  // One `--vary` argument for each axis, in the form that parse_axis() accepts.
  std::vector<std::string> vary;
};

// Returns `plan` with its grid, overrides, cells and columns filled in. This reads and validates
// the scenario for each cell, but writes no files.
[[nodiscard]] Result<SweepPlan> plan_sweep(SweepPlan plan, const SweepValues& given);

}  // namespace meseta::planning
