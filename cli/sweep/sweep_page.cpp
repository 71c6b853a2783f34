#include "cli/sweep/sweep_page.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "cli/sweep/sweep_text.hpp"
#include "engine/base/number_text.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kLinesOfChartMax = 24;
constexpr std::size_t kSeedsInChartMax = 1000;
constexpr std::size_t kPointsOfPageMax = 200'000;

// Empty unless all values are numbers, durations or percentages, and rise.
std::vector<double> positions_on(const Axis& axis) {
  for (const auto parse : {parse_thousandths, parse_duration, parse_odds}) {
    std::vector<double> positions;
    for (const std::string& value : axis.values) {
      const auto number = parse(value);
      if (!number || (!positions.empty() && static_cast<double>(*number) <= positions.back()))
        break;
      positions.push_back(static_cast<double>(*number));
    }
    if (positions.size() == axis.values.size() && positions.size() > 1) return positions;
  }
  return {};
}

std::size_t horizontal_axis(const Grid& grid) {
  const auto rank = [](const Axis& axis) {
    return std::pair(!positions_on(axis).empty(), axis.values.size());
  };
  const auto& axes = grid.axes();
  const auto best = std::max_element(
      axes.begin(), axes.end(), [&](const Axis& a, const Axis& b) { return rank(a) < rank(b); });
  return static_cast<std::size_t>(best - axes.begin());
}

// No figure is negative, although the interval of few seeds can reach below 0.
PageChart::Point point_of_figure(const std::optional<CellFigure>& figure) {
  if (!figure) return {};
  if (!figure->interval) return {.value = figure->mean};
  return {figure->mean, std::max(figure->interval->low, 0.0), figure->interval->high};
}

void draw_seeds(const SweepFindings& findings, std::size_t column, PageChart& chart) {
  chart.steps_title = "number of seeds";
  chart.series = {{.name = "mean of the seeds so far"}, {.name = "single run"}};
  const std::size_t seeds = std::min<std::size_t>(findings.plan().seeds.count(), kSeedsInChartMax);
  // The intervals of two or three seeds are so wide that they would hide the rest.
  constexpr std::size_t kFirstInterval = 4;
  for (std::size_t count = 1; count <= seeds; ++count) {
    chart.steps.push_back(std::to_string(count));
    chart.positions.push_back(static_cast<double>(count));
    std::optional<CellFigure> figure = findings.figure(0, column, count);
    if (figure && count < std::min(kFirstInterval, seeds)) figure->interval.reset();
    chart.series[0].points.push_back(point_of_figure(figure));
    chart.series[1].points.push_back({.value = findings.value(count - 1, column)});
  }
}

void draw_cells(const SweepFindings& findings, std::size_t column, PageChart& chart) {
  const Grid& grid = findings.plan().grid;
  const std::size_t along = horizontal_axis(grid);
  chart.steps_title = grid.axes()[along].path;
  chart.steps = grid.axes()[along].labels;
  chart.positions = positions_on(grid.axes()[along]);
  chart.kind = chart.positions.empty() ? PageChart::Kind::Bars : PageChart::Kind::Lines;
  std::map<std::vector<std::string>, std::size_t> lines;  // By the values of the other axes.
  for (std::size_t cell = 0; cell < grid.cells(); ++cell) {
    const auto without_axis = [along](std::vector<std::string> texts) {
      texts.erase(texts.begin() + static_cast<std::ptrdiff_t>(along));
      return texts;
    };
    const std::size_t line =
        lines.try_emplace(without_axis(grid.overrides(cell)), lines.size()).first->second;
    if (line >= kLinesOfChartMax) continue;
    if (line == chart.series.size()) {
      const std::string name = listed_labels(without_axis(grid.labels(cell)));
      chart.series.push_back({.name = name.empty() ? "mean" : name});
    }
    chart.series[line].points.push_back(point_of_figure(findings.figure(cell, column)));
  }
}

PageChart chart_of_figure(const SweepFindings& findings, std::size_t column) {
  const auto& [name, unit] = findings.plan().columns[column];
  PageChart chart{.title = name};
  if (unit == Measure::Unit::Fraction || column == kGoalsMetColumn)
    chart.unit = PageChart::Unit::Fraction;
  if (Measure{.unit = unit}.is_span()) chart.unit = PageChart::Unit::Seconds;
  findings.plan().cells.size() == 1 ? draw_seeds(findings, column, chart)
                                    : draw_cells(findings, column, chart);
  return chart;
}

}  // namespace

FigurePage sweep_page(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  FigurePage page{
      .title = sweep_title(plan), .command = plan.command, .notes = sweep_notes(findings)};
  std::size_t met = 0;
  for (const Row& row : findings.rows()) met += row.values[kGoalsMetColumn] == 1 ? 1 : 0;
  page.headlines = {{"Runs", with_separators(plan.runs()), ""},
                    {"Runs that met all goals", with_separators(met), ""}};
  page.tables.push_back({"Cells", sweep_table(findings)});

  const std::vector<std::size_t> shown = findings.shown();
  for (const std::size_t column : shown) page.charts.push_back(chart_of_figure(findings, column));
  const std::size_t points =
      plan.cells.size() == 1 ? 2 * std::min(plan.runs(), kSeedsInChartMax) : plan.cells.size();
  for (std::size_t column = 0; column < plan.columns.size(); ++column) {
    if (!findings.varies(column) || std::find(shown.begin(), shown.end(), column) != shown.end())
      continue;
    if ((page.more_charts.size() + 1) * points > kPointsOfPageMax) {
      page.notes.emplace_back("More figures are in cells.csv. --show adds their charts.");
      break;
    }
    page.more_charts.push_back(chart_of_figure(findings, column));
  }
  if (plan.cells.size() > 1 &&
      plan.cells.size() >
          kLinesOfChartMax * plan.grid.axes()[horizontal_axis(plan.grid)].values.size()) {
    page.notes.push_back("The charts show the first " + std::to_string(kLinesOfChartMax) +
                         " combinations. The table has all.");
  }
  return page;
}

}  // namespace meseta::cli
