// SweepPlan is all runs of a sweep, checked, and where their results go.
//
// Runs are numbered by cell, then by seed.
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
  std::string command;  // With the flags that the results depend on.
  Grid grid;
  std::vector<std::vector<std::string>> overrides;  // By cell.
  std::vector<Cell> cells;
  std::vector<Column> columns;     // Of all cells, each once.
  std::vector<std::string> shown;  // Names of columns. Empty: the usual ones.
  Seeds seeds;
  unsigned jobs = 1;
  std::optional<std::string> out;
  Duration take_over_after;
  bool json = false;
  bool speaks = true;  // False for all ranks but the first.
  ReplayError replay = {};
  std::map<std::string, ReplayError> wait_errors = {};  // Of the replay, by figure.
  bool seeds_given = true;     // If it is false, a sweep of a replay can take fewer than `seeds`.
  bool stopped_early = false;  // True if it has taken fewer.

  [[nodiscard]] std::size_t runs() const { return cells.size() * seeds.count(); }
  [[nodiscard]] std::size_t cell_of(std::size_t run) const { return run / seeds.count(); }
  [[nodiscard]] std::uint64_t seed_of(std::size_t run) const {
    return seeds.first + run % seeds.count();
  }
};

struct SweepValues {
  std::vector<std::string> set;   // `PATH=VALUE`, for all cells.
  std::vector<std::string> vary;  // One for each axis, as parse_axis() reads it.
};

// Adds the grid, the overrides, the cells and the columns. Reads the scenario of each cell, and
// writes nothing.
[[nodiscard]] Result<SweepPlan> plan_sweep(SweepPlan plan, const SweepValues& given);

}  // namespace meseta::planning
