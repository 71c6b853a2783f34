// SweepFindings holds the results of all runs of a sweep as one table, and computes statistics for
// each cell.
//
// Numbers use the same units as the output files: times are in seconds, and shares are fractions
// from 0 to 1.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "planning/sweep/sweep_plan.hpp"
#include "planning/trials/confidence.hpp"

namespace meseta::planning {

// The statistics of one metric in one cell, over the seeds in which the metric was measured.
struct CellFigure {
  std::size_t runs = 0;
  double mean = 0;
  std::optional<Interval> interval;
  double min = 0;
  double max = 0;
};

class SweepFindings {
 public:
  // `plan` must outlive this object. In all functions of this class, `column` is an index into
  // `plan.columns`.
  SweepFindings(const SweepPlan& plan, std::vector<Row> rows);

  [[nodiscard]] const SweepPlan& plan() const { return plan_; }
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  [[nodiscard]] std::optional<double> value(std::size_t run, std::size_t column) const;

  // Returns the statistics of a metric over the cell's first `seeds` seeds, or nullopt if none of
  // these runs has measured the metric.
  [[nodiscard]] std::optional<CellFigure> figure(std::size_t cell, std::size_t column,
                                                 std::size_t seeds = SIZE_MAX) const;
  // Returns the mean difference in a metric between `cells` and `others`, which must have the same
  // length. The runs are compared seed by seed, so that randomness that both runs of a seed share
  // does not widen the confidence interval. If `others` is empty, returns the mean of `cells`.
  [[nodiscard]] std::optional<MeanOfSeeds> difference(std::span<const std::size_t> cells,
                                                      std::span<const std::size_t> others,
                                                      std::size_t column) const;

  [[nodiscard]] std::size_t seeds_that_meet_goals(std::size_t cell) const;
  // Returns true if at least kGoodSeedsPercent percent of the cell's seeds meet the goals.
  [[nodiscard]] bool meets_goals(std::size_t cell) const;

  // Returns the columns that `--show` names, or the default columns without that flag.
  [[nodiscard]] std::vector<std::size_t> shown() const;
  // Returns true if the column's value differs between any two runs.
  [[nodiscard]] bool varies(std::size_t column) const;

  // Returns true if the cell's statistics have confidence intervals. They have none if all runs of
  // the cell replay the same jobs and have nearly the same results.
  [[nodiscard]] bool has_intervals(std::size_t cell) const { return has_intervals_[cell]; }
  // Returns true if at least one cell has confidence intervals.
  [[nodiscard]] bool has_intervals() const;

 private:
  [[nodiscard]] bool seeds_differ(std::size_t cell, std::span<const std::size_t> columns) const;

  const SweepPlan& plan_;
  // The result of each run, with one value for each entry of the plan's `columns`.
  std::vector<Row> rows_;
  std::vector<bool> has_intervals_;  // For each cell, the result of has_intervals().
};

inline constexpr std::size_t kGoalsMetColumn = 0;
inline constexpr std::size_t kGoodSeedsPercent = 95;

// Returns the number of decimal places that Measure::value has for this unit in a sweep's output
// files. Unlike in summaries, all times are in seconds.
unsigned decimals_in_files(Measure::Unit unit);
// Formats a value with its unit, such as `12.3 s`, `58.3 %` or `1,200.5`.
std::string figure_text(double value, Measure::Unit unit);

}  // namespace meseta::planning
