#include "planning/sweep/sweep_text.hpp"

#include <algorithm>
#include <span>
#include <utility>

#include "text/table.hpp"

namespace meseta::cli {

namespace {

constexpr std::size_t kNamedInNotesMax = 5;

std::string mean_with_margin(const std::optional<CellFigure>& figure, Measure::Unit unit) {
  if (!figure) return "-";
  std::string text = figure_text(figure->mean, unit);
  if (figure->interval) text += " ± " + figure_text(figure->interval->high - figure->mean, unit);
  return text;
}

bool more_is_better(const std::string& name) {
  const auto begins = [&](const char* prefix) { return name.starts_with(prefix); };
  return begins("utilization.") || begins("gpu_allocated") || begins("tasks.finished") ||
         begins("tasks.running") || begins("dominant_share") || name == kGoalsMet;
}

// With one axis its cells, and with more the lines.
std::vector<CellGroup> rivals_in(const Grid& grid) {
  if (grid.axes().size() > 1 && grid.lines().size() > 1) return grid.lines();
  std::vector<CellGroup> rivals;
  for (std::size_t cell = 0; cell < grid.cells(); ++cell)
    rivals.push_back({grid.labels(cell), {cell}});
  return rivals;
}

std::string name_of_rival(const CellGroup& rival) {
  const std::string labels = listed_labels(rival.labels);
  return rival.labels.size() > 1 ? "(" + labels + ")" : labels;
}

// Names the rival with the best mean, and those that these seeds cannot tell from it.
std::string verdict_on_figure(const SweepFindings& findings, std::size_t column) {
  const SweepPlan& plan = findings.plan();
  const std::vector<CellGroup> rivals = rivals_in(plan.grid);
  std::string text = plan.columns[column].name;
  const double sign = more_is_better(text) ? -1 : 1;
  if (rivals.front().cells.size() > 1)
    text = "Over all values of " + plan.grid.axes()[plan.grid.main_axis()].path + ", " + text;
  std::vector<std::pair<double, std::size_t>> means;
  for (std::size_t i = 0; i < rivals.size(); ++i) {
    if (const auto own = findings.difference(rivals[i].cells, {}, column))
      means.emplace_back(sign * own->mean, i);
  }
  std::sort(means.begin(), means.end());
  if (means.size() < 2 || means.front().first == means.back().first)
    return text + " does not differ.";
  const CellGroup& best = rivals[means.front().second];
  std::vector<std::string> close;
  for (const auto& [mean, rival] : std::span(means).subspan(1)) {
    const auto difference = findings.difference(rivals[rival].cells, best.cells, column);
    const bool clear = difference && difference->interval &&
                       (difference->interval->low > 0 || difference->interval->high < 0);
    if (!clear) close.push_back(name_of_rival(rivals[rival]));
  }
  text += (sign > 0 ? " is lowest with " : " is highest with ") + name_of_rival(best);
  if (plan.seeds.count() == 1) return text + ".";
  if (close.empty()) return text + ", clearly.";
  if (close.size() + 1 == means.size()) return text + ", but no difference is clear.";
  if (close.size() > kNamedInNotesMax) {
    return text + ". " + with_separators(close.size()) + " others are not clearly different.";
  }
  return text + ". Not clearly different: " + listed_labels(close) + ".";
}

// The first few runs that have something to tell, each with the command that repeats it.
void note_troubles(const SweepFindings& findings, std::vector<std::string>& notes) {
  const SweepPlan& plan = findings.plan();
  std::size_t failed = 0;
  std::size_t warned = 0;
  for (std::size_t run = 0; run < plan.runs(); ++run) {
    const Row& row = findings.rows()[run];
    const std::string again =
        plan.cells[plan.cell_of(run)].again + " --seed " + std::to_string(plan.seed_of(run));
    const std::string& failure = row.violations.empty() ? row.error : row.violations.front();
    if (!failure.empty() && ++failed <= kNamedInNotesMax)
      notes.push_back(("Failed: " + failure + ". Repeat it: ") += again);
    if (!row.warnings.empty() && ++warned == 1)
      notes.push_back("Warning: " + row.warnings.front() + ". Repeat it: " + again);
  }
  if (failed > kNamedInNotesMax) notes.push_back(with_separators(failed) + " runs have failed.");
  if (warned > 1) notes.push_back(with_separators(warned) + " runs have warnings.");
}

}  // namespace

std::string sweep_title(const SweepPlan& plan) {
  const std::size_t cells = plan.cells.size();
  const std::string first = std::to_string(plan.seeds.first);
  return plan.cells.front().name + ": " + (cells == 1 ? "" : with_separators(cells) + " cells, ") +
         (plan.seeds.count() == 1 ? "seed " + first
                                  : "seeds " + first + " to " + std::to_string(plan.seeds.last));
}

std::vector<std::vector<std::string>> sweep_table(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  const std::vector<std::size_t> shown = findings.shown();
  std::vector<std::vector<std::string>> rows(1);
  for (const Axis& axis : plan.grid.axes()) rows[0].push_back(axis.path);
  rows[0].emplace_back("goals met");
  for (const std::size_t column : shown) {
    if (column != kGoalsMetColumn) rows[0].push_back(plan.columns[column].name);
  }
  for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
    std::vector<std::string>& row = rows.emplace_back(plan.grid.labels(cell));
    const auto seeds = static_cast<double>(plan.seeds.count());
    const double met = findings.figure(cell, kGoalsMetColumn).value_or(CellFigure{}).mean * seeds;
    row.push_back(figure_text(met, Measure::Unit::Count) + " of " +
                  with_separators(plan.seeds.count()));
    for (const std::size_t column : shown) {
      if (column == kGoalsMetColumn) continue;
      row.push_back(mean_with_margin(findings.figure(cell, column), plan.columns[column].unit));
    }
  }
  return rows;
}

std::vector<std::string> sweep_notes(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::vector<std::string> notes{
      plan.seeds.count() == 1
          ? "One seed does not show how certain the figures are."
          : "Figures are means over the seeds, with 95 % confidence intervals."};
  for (const std::size_t column : findings.shown()) {
    const auto figure = findings.figure(0, column);
    const auto& [name, unit] = plan.columns[column];
    if (plan.cells.size() > 1) {
      notes.push_back(verdict_on_figure(findings, column));
    } else if (column == kGoalsMetColumn && figure && figure->interval) {
      notes.push_back("The chance that a seed meets the goals is " +
                      figure_text(figure->interval->low, Measure::Unit::Fraction) + " to " +
                      figure_text(figure->interval->high, Measure::Unit::Fraction) +
                      ", with 95 % confidence.");
    } else if (figure && figure->min < figure->max) {
      notes.push_back(name + " is between " + figure_text(figure->min, unit) + " and " +
                      figure_text(figure->max, unit) + " in single runs.");
    }
  }
  note_troubles(findings, notes);
  return notes;
}

std::string sweep_text(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::string text =
      sweep_title(plan) + "\n\n" + table(sweep_table(findings), plan.grid.axes().size(), 2) + "\n";
  for (const std::string& note : sweep_notes(findings)) (text += note) += '\n';
  return text;
}

}  // namespace meseta::cli
