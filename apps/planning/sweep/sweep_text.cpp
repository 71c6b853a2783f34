#include "planning/sweep/sweep_text.hpp"

#include <algorithm>
#include <cmath>
#include <map>
#include <set>
#include <utility>

#include "model/results/account_text.hpp"
#include "model/results/loss_text.hpp"
#include "planning/report/figure_words.hpp"
#include "planning/sweep/recommendation.hpp"
#include "planning/trials/same_jobs.hpp"
#include "text/numbers.hpp"
#include "text/readable.hpp"
#include "text/table.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kNamedInNotesMax = 5;

std::string mean_with_margin(const std::optional<CellFigure>& figure, Measure::Unit unit) {
  if (!figure) return "-";
  std::string text = figure_text(figure->mean, unit);
  const bool price = unit == Measure::Unit::Money && figure->min == figure->max;
  if (!figure->interval || price) return text;
  const double margin = figure->interval->high - figure->mean;
  // A fraction above 99 %, such as an availability, is printed with three decimals, so print its
  // margin with three decimals too.
  if (unit == Measure::Unit::Fraction && figure->mean > 0.99)
    return text + " ± " + decimal(std::llround(margin * 100'000), 3) + " %";
  return text + " ± " + figure_text(margin, unit);
}

// Adds a note for each goal that some run has missed, with the first settings that miss it.
void note_missed_goals(const SweepFindings& findings, std::vector<std::string>& notes) {
  const SweepPlan& plan = findings.plan();
  // For each goal and each cell, the number of seeds that missed the goal.
  std::map<std::string, std::map<std::size_t, std::uint64_t>> misses;
  for (std::size_t run = 0; run < plan.runs(); ++run) {
    for (const std::string& goal : findings.rows()[run].missed_goals)
      ++misses[goal][plan.cell_of(run)];
  }
  for (const auto& [goal, by_cell] : misses) {
    std::string note = "Missed: " + goal;
    std::size_t named = 0;
    for (const auto& [cell, seeds] : by_cell) {
      if (named++ == kNamedInNotesMax) break;
      note += (named == 1 ? ", in " : "; in ") + with_separators(seeds) + " of " +
              counted(plan.seeds.count(), "seed");
      const std::vector<std::string> labels = plan.grid.labels(cell);
      for (std::size_t i = 0; i < labels.size(); ++i)
        note += (i == 0 ? " with " : " and ") + plan.grid.axes()[i].path + "=" + labels[i];
    }
    if (by_cell.size() > kNamedInNotesMax)
      note += "; and with " + counted(by_cell.size() - kNamedInNotesMax, "other setting");
    notes.push_back(note + ".");
  }
}

}  // namespace

void note_troubles(const SweepFindings& findings, std::vector<std::string>& notes) {
  note_missed_goals(findings, notes);
  const SweepPlan& plan = findings.plan();
  std::size_t failed = 0;
  std::size_t warned = 0;
  for (std::size_t run = 0; run < plan.runs(); ++run) {
    const Row& row = findings.rows()[run];
    const std::string again =
        plan.cells[plan.cell_of(run)].again + " --seed " + std::to_string(plan.seed_of(run));
    const std::string& failure = row.violations.empty() ? row.error : row.violations.front();
    if (!failure.empty() && ++failed <= kNamedInNotesMax)
      notes.push_back(("Failed: " + failure + ". To reproduce: ") += again);
    if (!row.warnings.empty() && ++warned == 1)
      notes.push_back("Warning: " + row.warnings.front() + ". To reproduce: " + again);
  }
  if (failed > kNamedInNotesMax) notes.push_back(with_separators(failed) + " runs failed.");
  if (warned > 1) notes.push_back(with_separators(warned) + " runs have warnings.");
}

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
    row.push_back(with_separators(findings.seeds_that_meet_goals(cell)) + " of " +
                  with_separators(plan.seeds.count()));
    for (const std::size_t column : shown) {
      if (column == kGoalsMetColumn) continue;
      row.push_back(mean_with_margin(findings.figure(cell, column), plan.columns[column].unit));
    }
  }
  return rows;
}

std::vector<std::vector<std::string>> sweep_money_table(const SweepFindings& findings) {
  constexpr std::size_t kColumnsMax = 10;
  const SweepPlan& plan = findings.plan();
  std::vector<std::size_t> columns;
  for (std::size_t i = 0; i < plan.columns.size(); ++i) {
    if (plan.columns[i].unit == Measure::Unit::Money) columns.push_back(i);
  }
  if (columns.empty()) return {};
  const std::size_t more = columns.size() - std::min(columns.size(), kColumnsMax);
  std::vector<std::vector<std::string>> rows(1);
  for (const Axis& axis : plan.grid.axes()) rows[0].push_back(axis.path);
  for (std::size_t i = 0; i < columns.size() - more; ++i)
    rows[0].push_back(plan.columns[columns[i]].name);
  if (more > 0) rows[0].emplace_back("other roles");
  for (std::size_t cell = 0; cell < plan.cells.size(); ++cell) {
    std::vector<std::string>& row = rows.emplace_back(plan.grid.labels(cell));
    double others = 0;
    for (std::size_t i = 0; i < columns.size(); ++i) {
      const auto figure = findings.figure(cell, columns[i]);
      if (i < kColumnsMax)
        row.push_back(figure ? figure_text(figure->mean, Measure::Unit::Money) : "-");
      if (i >= kColumnsMax && figure) others += figure->mean;
    }
    if (more > 0) row.push_back(figure_text(others, Measure::Unit::Money));
  }
  return rows;
}

std::vector<LossSummary> sweep_losses(const SweepPlan& plan) {
  std::vector<ImportLoss> losses;
  std::set<std::pair<std::string, ImportLoss::ErrorDirection>> known;
  for (const Cell& cell : plan.cells) {
    for (const ImportLoss& loss : cell.losses) {
      if (known.emplace(loss.what, loss.error_direction).second) losses.push_back(loss);
    }
  }
  return loss_summaries(losses);
}

std::vector<std::string> sweep_assumptions(const SweepPlan& plan) {
  std::vector<std::string> lines{
      plan.seeds.count() == 1
          ? "A single seed does not show how reliable the figures are."
          : "Figures are means over the seeds, with 95 % confidence intervals."};
  if (plan.cells.size() > 1 && plan.seeds.count() > 1 && !plan.cells.front().goals.empty()) {
    lines.push_back("A setting meets the goals if at least " + std::to_string(kGoodSeedsPercent) +
                    " % of its seeds do.");
  }
  if (plan.replay.jobs > 0) lines.push_back(replay_sentence(plan.replay));
  if (const std::string& date = plan.cells.front().imported_at; !date.empty())
    lines.push_back("The data are from " + date + ".");
  std::set<std::string> reported;
  for (std::size_t cell = 0; cell < plan.cells.size() && reported.size() < kNamedInNotesMax;
       ++cell) {
    const std::string& note = plan.cells[cell].unpriced_note;
    if (note.empty() || !reported.insert(note).second) continue;
    const bool all =
        std::ranges::all_of(plan.cells, [&](const Cell& one) { return one.unpriced_note == note; });
    lines.push_back(all ? note : "With " + listed_labels(plan.grid.labels(cell)) + ": " + note);
  }
  return lines;
}

std::vector<std::string> sweep_assumptions(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  std::vector<std::string> lines = sweep_assumptions(plan);
  if (!findings.has_intervals()) {
    lines.front() = kNoConfidenceText;
    if (plan.stopped_early)
      lines.front() +=
          " The first two seeds gave nearly the same results, so no more were run; use --seeds "
          "1..10 to run more.";
    return lines;
  }
  for (std::size_t cell = 0; cell < plan.cells.size() && plan.seeds.count() > 1; ++cell) {
    if (findings.has_intervals(cell)) continue;
    lines.front() +=
        " A setting has no interval if its seeds replay the same jobs and give nearly the same "
        "results.";
    break;
  }
  return lines;
}

std::string sweep_headline(const SweepFindings& findings, bool in_words) {
  const SweepPlan& plan = findings.plan();
  return recommendation_of(findings, in_words).sentence + replay_error_suffix(plan.replay) +
         caveat_suffix(sweep_losses(plan));
}

std::vector<std::string> sweep_verdicts(const SweepFindings& findings, bool in_words) {
  const SweepPlan& plan = findings.plan();
  std::vector<std::string> notes;
  for (const std::size_t column : findings.shown()) {
    const auto figure = findings.figure(0, column);
    const auto& [path, unit] = plan.columns[column];
    const std::string name = in_words ? "the " + figure_phrase(path) : path;
    if (plan.cells.size() > 1) {
      notes.push_back(verdict_on_figure(findings, column, name));
    } else if (column == kGoalsMetColumn && figure && figure->interval) {
      notes.push_back("The chance that a seed meets the goals is " +
                      figure_text(figure->interval->low, Measure::Unit::Fraction) + " to " +
                      figure_text(figure->interval->high, Measure::Unit::Fraction) +
                      ", with 95 % confidence.");
    } else if (findings.has_intervals() && figure && figure->min < figure->max) {
      notes.push_back(name + " is between " + figure_text(figure->min, unit) + " and " +
                      figure_text(figure->max, unit) + " in single runs.");
    }
  }
  std::erase(notes, "");
  if (in_words) std::ranges::transform(notes, notes.begin(), with_capital);
  return notes;
}

std::vector<std::string> sweep_notes(const SweepFindings& findings) {
  std::vector<std::string> notes = sweep_assumptions(findings);
  for (std::string& note : sweep_verdicts(findings, false)) notes.push_back(std::move(note));
  note_troubles(findings, notes);
  return notes;
}

std::string sweep_text(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  const std::size_t axes = plan.grid.axes().size();
  std::string text = sweep_title(plan) + "\n\n" + sweep_headline(findings, false) + "\n" +
                     caveats_text(sweep_losses(plan)) + "\n" +
                     table(sweep_table(findings), axes, 2) + "\n";
  if (const auto money = sweep_money_table(findings); !money.empty())
    text += table(money, axes, 2) + "\n";
  for (const std::string& note : sweep_notes(findings)) (text += note) += '\n';
  return text;
}

}  // namespace meseta::planning
