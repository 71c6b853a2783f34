// Row holds what a sweep keeps from one run: its metrics, under the names that goals use.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "model/results/measure.hpp"
#include "planning/run/run_plan.hpp"

namespace meseta::planning {

// The maximum number of frameworks that get their own columns. The columns go to the first
// frameworks that have no `count`.
inline constexpr std::size_t kRowFrameworksMax = 20;
// The name of the column that is 1 if a run met all goals, and 0 otherwise.
inline constexpr std::string_view kGoalsMet = "goals_met";

struct Column {
  std::string name;  // The name of the metric, such as `waiting.p99` or `waiting.p99 for web`.
  Measure::Unit unit = Measure::Unit::Count;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("unit", self.unit);
  }
};

struct Row {
  std::string digest;
  // The value for each column, or nullopt if the run had nothing to measure for that column.
  std::vector<std::optional<std::int64_t>> values;
  std::vector<std::string> violations;
  std::vector<std::string> warnings;
  // The reason why the run produced no values, or empty if it succeeded. A row with an error is not
  // saved to disk.
  std::string error;
  std::uint64_t jobs_too_large = 0;
  // The goals that the run missed. A goal that could not be measured is followed by the reason in
  // parentheses.
  std::vector<std::string> missed_goals = {};

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("digest", self.digest);
    v("values", self.values);
    v("violations", self.violations);
    v("warnings", self.warnings);
    v("jobs_too_large", self.jobs_too_large);
    v("missed_goals", self.missed_goals);
  }
};

// Returns the columns for the plan's runs: the summary's metrics that do not depend on the
// computer, and the metrics that the goals use.
std::vector<Column> columns_of(const RunPlan& plan);
Row row_of(const Summary& summary, std::span<const Goal> goals, std::span<const Column> columns);

// Encodes the row, with a checksum. Only the same build of the program can decode the result.
std::string row_bytes(const Row& row);
// Decodes the result of row_bytes(). Returns nullopt if the bytes are damaged.
std::optional<Row> read_row(std::string_view bytes);

// Returns the name of the column that holds the goal's measured value.
std::string figure_of_goal(const Goal& goal);

}  // namespace meseta::planning
