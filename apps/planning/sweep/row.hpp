// Row is what a sweep keeps of one run: its figures, named as in goals.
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

// Frameworks with figures of their own: the first so many of those without a `count`.
inline constexpr std::size_t kRowFrameworksMax = 20;
// 1 if a run met all goals, else 0.
inline constexpr std::string_view kGoalsMet = "goals_met";

struct Column {
  std::string name;  // `waiting.p99`, or `waiting.p99 for web`
  Measure::Unit unit = Measure::Unit::Count;

  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("unit", self.unit);
  }
};

struct Row {
  std::string digest;
  std::vector<std::optional<std::int64_t>> values;  // By column. None: nothing to measure.
  std::vector<std::string> violations;
  std::vector<std::string> warnings;
  std::string error;  // Why the run has no values. Such a row is not stored.
  std::uint64_t jobs_too_large = 0;
  // The goals that the run has missed. One that cannot be measured is followed by the reason.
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

// The figures of the summary that do not depend on the computer, and those of the goals.
std::vector<Column> columns_of(const RunPlan& plan);
Row row_of(const Summary& summary, std::span<const Goal> goals, std::span<const Column> columns);

// With a checksum. Only the same program reads it again.
std::string row_bytes(const Row& row);
// None: the bytes are damaged.
std::optional<Row> read_row(std::string_view bytes);

// The name of its column.
std::string figure_of_goal(const Goal& goal);

}  // namespace meseta::planning
