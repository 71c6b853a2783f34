// Cell is a scenario with one combination of values, read and found valid.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "planning/sweep/row.hpp"

namespace meseta::planning {

struct Cell {
  // Equal keys and seeds give equal rows: it is a hash of the program, the scenario with its
  // traces, and the script of its policy.
  std::string key;
  std::string name;   // Of the scenario.
  std::string again;  // `meseta run`, without the seed.
  std::vector<Column> columns;
  std::vector<std::string> warnings;
  std::vector<std::string> goals = {};
  std::vector<ImportLoss> losses = {};
  std::string currency = {};
  std::string unpriced = {};  // A sentence on the agents that the costs leave out.
  bool has_jobs = false;      // It replays a log of jobs.
  std::string hint = {};      // How it could run faster, as lines.
  bool replays_log = false;
  std::string imported_from = {};
  std::string imported_at = {};
  std::vector<std::string> goal_figures = {};  // Names of columns.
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
    v("unpriced", self.unpriced);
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

// Reads the scenario once for each list of overrides. The error is that of the first invalid cell.
[[nodiscard]] Result<std::vector<Cell>> read_cells(
    const std::string& path, std::span<const std::vector<std::string>> overrides, unsigned jobs);

// Reads the scenario again, simulates it, and returns row_bytes(). Changed files are an error.
[[nodiscard]] Result<std::string> run_cell(const Cell& cell, const std::string& path,
                                           const std::vector<std::string>& overrides,
                                           std::uint64_t seed);

// All bytes of a file. Empty if it cannot be read.
std::string bytes_of_file(const std::string& path);

}  // namespace meseta::planning
