// Cell is one combination of a sweep's values, applied to the scenario and validated.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planning/sweep/row.hpp"

namespace meseta::planning {

struct Cell {
  // A hash of the program, the scenario with its traces, and the policy script. Runs with the same
  // key and the same seed give the same results.
  std::string key;
  std::string name;  // The name of the scenario.
  // The `meseta run` command line that repeats a run of this cell, without the seed.
  std::string again;
  std::vector<Column> columns;
  std::vector<std::string> warnings;
  std::vector<std::string> goals = {};
  std::vector<ImportLoss> losses = {};
  std::string currency = {};
  // A sentence about the agents that have no price and are therefore missing from the costs.
  std::string unpriced_note = {};
  bool has_jobs = false;  // True if the scenario replays a log of parallel jobs.
  std::string hint = {};  // Hints on how the scenario could run faster, one per line.
  bool replays_log = false;
  std::string imported_from = {};
  std::string imported_at = {};
  // For each goal, the name of the result column that holds its measured value.
  std::vector<std::string> goal_figures = {};
  bool same_jobs = false;  // True if each seed replays the same jobs at the same times.
  bool has_faults = false;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("key", self.key);
    v("name", self.name);
    v("again", self.again);
    v("columns", self.columns);
    v("warnings", self.warnings);
    v("goals", self.goals);
    v("losses", self.losses);
    v("currency", self.currency);
    v("unpriced", self.unpriced_note);
    v("has_jobs", self.has_jobs);
    v("hint", self.hint);
    v("replays_log", self.replays_log);
    v("imported_from", self.imported_from);
    v("imported_at", self.imported_at);
    v("goal_figures", self.goal_figures);
    v("same_jobs", self.same_jobs);
    v("has_faults", self.has_faults);
  }
};

// Reads and validates the scenario once for each list of overrides. If a cell is invalid, returns
// the error of the first such cell.
[[nodiscard]] Result<std::vector<Cell>> read_cells(
    const std::string& path, std::span<const std::vector<std::string>> overrides, unsigned jobs);

// Reads the scenario again, simulates it with `seed`, and returns the result encoded by
// row_bytes(). Returns an error if the scenario or one of its files has changed since read_cells().
[[nodiscard]] Result<std::string> run_cell(const Cell& cell, const std::string& path,
                                           const std::vector<std::string>& overrides,
                                           std::uint64_t seed);

// Returns the content of a file, or an empty string if the file cannot be read.
std::string bytes_of_file(const std::string& path);

}  // namespace meseta::planning
