#include "planning/sweep/sweep_page.hpp"

#include <algorithm>
#include <utility>

#include "model/results/loss_text.hpp"
#include "planning/report/figure_words.hpp"
#include "planning/sweep/sweep_text.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kLinesOfChartMax = 24;
constexpr std::size_t kSeedsInChartMax = 1000;
constexpr std::size_t kPointsOfPageMax = 200'000;

// Converts statistics to a chart point. No metric can be negative, so the confidence interval is
// cut off at 0, which it can cross if there are few seeds.
PageChart::Point point_of_figure(const std::optional<CellFigure>& figure) {
  if (!figure) return {};
  if (!figure->interval) return {.value = figure->mean};
  return {figure->mean, std::max(figure->interval->low, 0.0), figure->interval->high};
}

void draw_seeds(const SweepFindings& findings, std::size_t column, PageChart& chart) {
  chart.steps_title = "number of seeds";
  chart.series = {{.name = "mean of the seeds so far"}, {.name = "single run"}};
  const std::size_t seeds = std::min<std::size_t>(findings.plan().seeds.count(), kSeedsInChartMax);
  // Show no confidence interval for the first two or three seeds. It would be so wide that the rest
  // of the chart became unreadable.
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

// Returns the legend text for a series. A label that is only a number, `true` or `false` would be
// unclear, so it is prefixed with the name of its setting.
std::string name_of_line(const Grid& grid, std::vector<std::string> labels) {
  for (std::size_t i = 0; i < labels.size(); ++i) {
    if (labels[i] != "true" && labels[i] != "false" && labels[i].find_first_of("0123456789") != 0)
      continue;
    labels[i].insert(0, setting_phrase(grid.axes()[i < grid.main_axis() ? i : i + 1].path) + " = ");
  }
  return labels.empty() ? "mean" : listed_labels(labels);
}

void draw_cells(const SweepFindings& findings, std::size_t column, PageChart& chart) {
  const Grid& grid = findings.plan().grid;
  const std::size_t along = grid.main_axis();
  chart.steps_title =
      setting_phrase(grid.axes()[along].path, findings.plan().cells.front().imported_from);
  chart.steps = grid.axes()[along].labels;
  chart.positions = positions_on(grid.axes()[along]);
  chart.kind = chart.positions.empty() ? PageChart::Kind::Bars : PageChart::Kind::Lines;
  for (const CellGroup& line : grid.lines()) {
    if (chart.series.size() == kLinesOfChartMax) break;
    chart.series.push_back({.name = name_of_line(grid, line.labels)});
    for (const std::size_t cell : line.cells) {
      chart.series.back().points.push_back(point_of_figure(findings.figure(cell, column)));
      chart.series.back().points.back().misses_goals = !findings.meets_goals(cell);
    }
  }
}

std::string in_currency(const SweepPlan& plan) {
  const std::string& currency = plan.cells.front().currency;
  return currency.empty() ? "" : ", in " + currency;
}

PageChart chart_of_figure(const SweepFindings& findings, std::size_t column) {
  const auto& [name, unit] = findings.plan().columns[column];
  PageChart chart{.title = figure_words(name)};
  if (unit == Measure::Unit::Money) chart.title += in_currency(findings.plan());
  if (unit == Measure::Unit::Fraction || column == kGoalsMetColumn)
    chart.unit = PageChart::Unit::Fraction;
  if (Measure{.unit = unit}.is_span()) chart.unit = PageChart::Unit::Seconds;
  findings.plan().cells.size() == 1 ? draw_seeds(findings, column, chart)
                                    : draw_cells(findings, column, chart);
  return chart;
}

std::vector<FigurePage::Table> tables_of_sweep(const SweepFindings& findings) {
  std::vector<FigurePage::Table> tables{{"Settings", sweep_table(findings)}};
  if (auto money = sweep_money_table(findings); !money.empty()) {
    tables.push_back({"Money" + in_currency(findings.plan()), std::move(money)});
  }
  for (FigurePage::Table& table : tables) {
    for (std::string& name :
         std::span(table.rows.front()).subspan(findings.plan().grid.axes().size()))
      name = figure_words(name);
  }
  return tables;
}

std::vector<std::string> assumptions_of_sweep(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::vector<std::string> lines = sweep_assumptions(findings);
  lines.front().insert(0, counted(plan.cells.size(), "setting") + ", simulated with " +
                              counted(plan.seeds.count(), "seed") + ". ");
  const auto same = [&](const Cell& cell) { return cell.goals == plan.cells.front().goals; };
  if (std::ranges::all_of(plan.cells, same)) {
    for (const std::string& goal : plan.cells.front().goals)
      lines.push_back("Goal: the " + figure_phrase(goal) + ".");
  }
  note_troubles(findings, lines);
  return lines;
}

}  // namespace

FigurePage sweep_page(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  const char* const comparison =
      varies_only_faults(plan.grid) ? ": What does each fault do?" : ": Which setting is best?";
  FigurePage page{.title = plan.cells.front().name +
                           (plan.cells.size() > 1 ? comparison : ": How certain is the result?"),
                  .command = plan.command,
                  .notes = sweep_verdicts(findings, true),
                  .tables = tables_of_sweep(findings),
                  .answer = sweep_headline(findings, true),
                  .caveats = caveats_of(sweep_losses(plan)),
                  .assumptions = assumptions_of_sweep(findings)};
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
  if (plan.cells.size() > 1 && plan.grid.lines().size() > kLinesOfChartMax) {
    page.notes.push_back("The charts show the first " + std::to_string(kLinesOfChartMax) +
                         " combinations. The table lists them all.");
  }
  return page;
}

}  // namespace meseta::planning
