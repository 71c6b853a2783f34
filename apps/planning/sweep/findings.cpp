#include "planning/sweep/findings.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "planning/run/replay_error.hpp"
#include "planning/trials/same_jobs.hpp"

namespace meseta::planning {

namespace {

double scale_in_files(Measure::Unit unit) { return std::pow(10.0, decimals_in_files(unit)); }

}  // namespace

SweepFindings::SweepFindings(const SweepPlan& plan, std::vector<Row> rows)
    : plan_(plan), rows_(std::move(rows)) {
  std::map<std::string_view, std::size_t> index;
  for (std::size_t i = 0; i < plan.columns.size(); ++i) index[plan.columns[i].name] = i;
  for (std::size_t run = 0; run < rows_.size(); ++run) {
    const std::vector<Column>& own = plan.cells[plan.cell_of(run)].columns;
    std::vector<std::optional<std::int64_t>> values(plan.columns.size());
    for (std::size_t i = 0; i < rows_[run].values.size(); ++i)
      values[index[own[i].name]] = rows_[run].values[i];
    if (!rows_[run].error.empty()) values[kGoalsMetColumn] = 0;
    rows_[run].values = std::move(values);
  }
  const std::vector<std::size_t> columns = shown();
  has_intervals_.assign(plan.cells.size(), true);
  for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
    if (!plan.cells[cell].same_jobs) continue;
    std::vector<std::size_t> judged = columns;
    for (const std::string& name : plan.cells[cell].goal_figures) judged.push_back(index[name]);
    has_intervals_[cell] = seeds_differ(cell, judged);
  }
}

bool SweepFindings::seeds_differ(std::size_t cell, std::span<const std::size_t> columns) const {
  return std::ranges::any_of(columns, [&](std::size_t column) {
    const auto one = figure(cell, column);
    const bool durations = Measure{.unit = plan_.columns[column].unit}.is_span();
    return one && differ_clearly(one->min, one->max, durations);
  });
}

bool SweepFindings::has_intervals() const {
  return std::find(has_intervals_.begin(), has_intervals_.end(), true) != has_intervals_.end();
}

std::optional<double> SweepFindings::value(std::size_t run, std::size_t column) const {
  const std::optional<std::int64_t>& value = rows_[run].values[column];
  if (!value) return std::nullopt;
  return static_cast<double>(*value) / scale_in_files(plan_.columns[column].unit);
}

std::optional<CellFigure> SweepFindings::figure(std::size_t cell, std::size_t column,
                                                std::size_t seeds) const {
  std::vector<double> values;
  for (std::size_t i = 0; i < std::min<std::size_t>(seeds, plan_.seeds.count()); ++i) {
    if (const auto one = value(cell * plan_.seeds.count() + i, column)) values.push_back(*one);
  }
  if (values.empty()) return std::nullopt;
  const auto [min, max] = std::minmax_element(values.begin(), values.end());
  const MeanOfSeeds mean = mean_of_seeds(values);
  CellFigure figure{.runs = values.size(),
                    .mean = mean.mean,
                    .interval = mean.interval,
                    .min = *min,
                    .max = *max};
  if (column == kGoalsMetColumn) {
    const auto met = static_cast<std::uint64_t>(std::count(values.begin(), values.end(), 1.0));
    figure.interval = chance_of_success(met, values.size());
  }
  if (!has_intervals_[cell]) figure.interval.reset();
  return figure;
}

std::optional<MeanOfSeeds> SweepFindings::difference(std::span<const std::size_t> cells,
                                                     std::span<const std::size_t> others,
                                                     std::size_t column) const {
  std::vector<double> differences;
  for (std::size_t seed = 0; seed < plan_.seeds.count(); ++seed) {
    const auto of = [&](std::size_t cell) {
      return value(cell * plan_.seeds.count() + seed, column);
    };
    double sum = 0;
    std::size_t pairs = 0;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const auto own = of(cells[i]);
      const auto other = others.empty() ? 0.0 : of(others[i]);
      if (!own || !other) continue;
      sum += *own - *other;
      ++pairs;
    }
    if (pairs > 0) differences.push_back(sum / static_cast<double>(pairs));
  }
  if (differences.empty()) return std::nullopt;
  return mean_of_seeds(differences);
}

std::size_t SweepFindings::seeds_that_meet_goals(std::size_t cell) const {
  std::size_t met = 0;
  for (const Row& row : std::span(rows_).subspan(cell * plan_.seeds.count(), plan_.seeds.count())) {
    if (row.values[kGoalsMetColumn] == 1) ++met;
  }
  return met;
}

bool SweepFindings::meets_goals(std::size_t cell) const {
  return 100 * seeds_that_meet_goals(cell) >= kGoodSeedsPercent * plan_.seeds.count();
}

std::vector<std::size_t> SweepFindings::shown() const {
  const bool usual = plan_.shown.empty();
  std::vector<std::size_t> columns;
  const std::string waits = plan_.cells.front().has_jobs ? "job_waiting" : "waiting";
  std::vector<std::string> usual_names{"money.monthly", waits + ".mean", waits + ".p99",
                                       "utilization.cpus", "utilization.gpus"};
  for (const Axis& axis : plan_.grid.axes()) {
    constexpr std::string_view kAccounts = "slurm.accounts.";
    if (!axis.path.starts_with(kAccounts)) continue;
    const std::string rest = axis.path.substr(kAccounts.size());
    const std::string wait = wait_of_account(rest.substr(0, rest.find('.')));
    if (std::ranges::count(usual_names, wait) == 0)
      usual_names.insert(usual_names.begin() + 1, wait);
  }
  for (const std::string& name : usual ? usual_names : plan_.shown) {
    const auto found = std::find_if(plan_.columns.begin(), plan_.columns.end(),
                                    [&](const Column& column) { return column.name == name; });
    if (found == plan_.columns.end()) continue;
    const auto column = static_cast<std::size_t>(found - plan_.columns.begin());
    if (usual && found->unit == Measure::Unit::Money && !varies(column)) continue;
    const auto has_it = [&](const Row& row) { return row.values[column].value_or(0) != 0; };
    if (!usual || std::any_of(rows_.begin(), rows_.end(), has_it)) columns.push_back(column);
  }
  return columns;
}

bool SweepFindings::varies(std::size_t column) const {
  return std::any_of(rows_.begin(), rows_.end(), [&](const Row& row) {
    return row.values[column] != rows_.front().values[column];
  });
}

unsigned decimals_in_files(Measure::Unit unit) {
  return Measure{.unit = unit == Measure::Unit::Millis ? Measure::Unit::Seconds : unit}.decimals();
}

std::string figure_text(double value, Measure::Unit unit) {
  const auto rounded = [](double number) { return std::llround(std::clamp(number, -9e18, 9e18)); };
  if (unit == Measure::Unit::Count || unit == Measure::Unit::Thousandths) {
    const double steps = value < 10 ? 100 : 10;
    return to_text(Measure::thousandths(rounded(std::round(value * steps) * 1000 / steps)));
  }
  return to_text(Measure{unit, rounded(value * scale_in_files(unit))});
}

}  // namespace meseta::planning
