// SweepFindings are the rows of a sweep as one table, and what follows from them for each cell.
//
// Numbers are in the unit that files show: times in seconds, shares from 0 to 1.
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

// A figure of a cell, over the seeds that have it.
struct CellFigure {
  std::size_t runs = 0;
  double mean = 0;
  std::optional<Interval> interval;
  double min = 0;
  double max = 0;
};

class SweepFindings {
 public:
  // The plan must outlive this. Columns are indices of its `columns`.
  SweepFindings(const SweepPlan& plan, std::vector<Row> rows);

  [[nodiscard]] const SweepPlan& plan() const { return plan_; }
  [[nodiscard]] const std::vector<Row>& rows() const { return rows_; }
  [[nodiscard]] std::optional<double> value(std::size_t run, std::size_t column) const;

  // Over the first `seeds` seeds. None: no run has the figure.
  [[nodiscard]] std::optional<CellFigure> figure(std::size_t cell, std::size_t column,
                                                 std::size_t seeds = SIZE_MAX) const;
  // The mean of `cells` minus that of as many `others`, seed by seed: what the runs of a seed have
  // in common is no uncertainty. Without `others`: minus 0.
  [[nodiscard]] std::optional<MeanOfSeeds> difference(std::span<const std::size_t> cells,
                                                      std::span<const std::size_t> others,
                                                      std::size_t column) const;

  [[nodiscard]] std::size_t seeds_that_meet_goals(std::size_t cell) const;
  // In at least kGoodSeedsPercent of the seeds.
  [[nodiscard]] bool meets_goals(std::size_t cell) const;

  // The columns of --show, or the usual ones.
  [[nodiscard]] std::vector<std::size_t> shown() const;
  // Whether it differs between any two runs.
  [[nodiscard]] bool varies(std::size_t column) const;

  // Returns false if the runs of the cell replay the same jobs and hardly differ. Its figures then
  // have no intervals.
  [[nodiscard]] bool gives_confidence(std::size_t cell) const { return confident_[cell]; }
  // Returns true if any cell gives confidence.
  [[nodiscard]] bool gives_confidence() const;

 private:
  [[nodiscard]] bool seeds_differ(std::size_t cell, std::span<const std::size_t> columns) const;

  const SweepPlan& plan_;
  std::vector<Row> rows_;        // With a value for each column of the plan.
  std::vector<bool> confident_;  // By cell.
};

inline constexpr std::size_t kGoalsMetColumn = 0;
inline constexpr std::size_t kGoodSeedsPercent = 95;

// The decimal places of a Measure's value in this unit. Unlike in summaries, times are in seconds.
unsigned decimals_in_files(Measure::Unit unit);
// `12.3 s`, `58.3 %`, `1,200.5`
std::string figure_text(double value, Measure::Unit unit);

}  // namespace meseta::planning
