#include "planning/sweep/recommendation.hpp"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>
#include <optional>
#include <span>
#include <utility>

#include "planning/report/figure_words.hpp"
#include "planning/run/replay_error.hpp"
#include "planning/sweep/figure_direction.hpp"
#include "text/readable.hpp"

namespace meseta::planning {

namespace {

struct Ranking {
  CellGroup best;
  double mean = 0;
  std::size_t other_count = 0;
  // The names of the settings that are not clearly different from the best setting.
  std::vector<std::string> close = {};
  // True if more seeds might show a clear difference between the best setting and a setting in
  // `close`.
  bool needs_seeds = false;
};

bool more_is_better(const std::string& name) {
  return direction_of(name) == Direction::HigherIsBetter;
}

bool is_fault_axis(const Axis& axis) {
  return axis.path == "faults" || axis.path.starts_with("faults.") ||
         axis.path.starts_with("faults[");
}

bool has_fault_axis(const Grid& grid) { return std::ranges::any_of(grid.axes(), is_fault_axis); }

// Returns the settings among which a user can choose. Each setting has the labels of the axes that
// do not vary faults, and one cell for each combination of faults.
std::vector<CellGroup> choices_in(const Grid& grid) {
  std::vector<CellGroup> choices;
  std::map<std::vector<std::string>, std::size_t>
      positions;  // Maps the axis values of a setting to its index in `choices`.
  for (std::size_t cell = 0; cell < grid.cells(); ++cell) {
    std::vector<std::string> values;
    std::vector<std::string> labels;
    for (std::size_t i = 0; i < grid.axes().size(); ++i) {
      const Axis& axis = grid.axes()[i];
      if (is_fault_axis(axis)) continue;
      values.push_back(axis.values[grid.step(cell, i)]);
      labels.push_back(axis.labels[grid.step(cell, i)]);
    }
    const auto [position, added] = positions.try_emplace(std::move(values), choices.size());
    if (added) choices.push_back({.labels = std::move(labels)});
    choices[position->second].cells.push_back(cell);
  }
  return choices;
}

std::vector<CellGroup> good_choices(const SweepFindings& findings) {
  std::vector<CellGroup> good = choices_in(findings.plan().grid);
  const auto meets = [&](std::size_t cell) { return findings.meets_goals(cell); };
  std::erase_if(good, [&](const CellGroup& one) { return !std::ranges::all_of(one.cells, meets); });
  return good;
}

// Returns the cell of the setting `choice` that has the worst value in the column. A cell without a
// value is returned only if no cell has a value.
std::size_t worst_cell(const SweepFindings& findings, const CellGroup& choice, std::size_t column) {
  const double sign = more_is_better(findings.plan().columns[column].name) ? -1 : 1;
  return std::ranges::max(choice.cells, {}, [&](std::size_t cell) {
    const auto figure = findings.figure(cell, column);
    return figure ? sign * figure->mean : -std::numeric_limits<double>::infinity();
  });
}

// Returns `cell` and all cells that differ from it only in their faults.
std::vector<std::size_t> with_all_faults(const Grid& grid, std::size_t cell) {
  for (CellGroup& choice : choices_in(grid)) {
    if (std::ranges::count(choice.cells, cell) > 0) return std::move(choice.cells);
  }
  return {};
}

// Keeps only the settings with the fewest jobs that are too large for the cluster. Otherwise a
// cluster could have the shortest waits just because it never runs the largest jobs.
void keep_most_complete(const SweepFindings& findings, std::vector<CellGroup>& cells) {
  const std::size_t seeds = findings.plan().seeds.count();
  const auto left_out = [&](const CellGroup& one) {
    std::uint64_t jobs = 0;
    for (const std::size_t cell : one.cells) {
      for (const Row& row : std::span(findings.rows()).subspan(cell * seeds, seeds))
        jobs += row.jobs_too_large;
    }
    return jobs;
  };
  std::uint64_t fewest = UINT64_MAX;
  for (const CellGroup& one : cells) fewest = std::min(fewest, left_out(one));
  std::erase_if(cells, [&](const CellGroup& one) { return left_out(one) > fewest; });
}

// Returns the candidates to rank by the metric in `column`. Normally each setting that meets the
// goals is a candidate, represented by the cell of its worst fault. If there are several axes, no
// faults vary and all cells qualify, the candidates are the lines of the chart instead. Money is
// always compared cell by cell. It is not compared at all if the cells differ in their unpriced
// agents, because an agent without a price would make its cell look cheaper.
std::vector<CellGroup> candidates_in(const SweepFindings& findings, std::size_t column) {
  const SweepPlan& plan = findings.plan();
  std::vector<CellGroup> good = good_choices(findings);
  keep_most_complete(findings, good);
  for (CellGroup& one : good) one.cells = {worst_cell(findings, one, column)};
  if (plan.columns[column].unit == Measure::Unit::Money) {
    const auto lacks = [&](const CellGroup& one) {
      return plan.cells[one.cells.front()].unpriced_note;
    };
    const auto alike = [&](const CellGroup& one) { return lacks(one) == lacks(good.front()); };
    return std::ranges::all_of(good, alike) ? good : std::vector<CellGroup>{};
  }
  const Grid& grid = plan.grid;
  const bool lines = !has_fault_axis(grid) && good.size() == grid.cells() &&
                     grid.axes().size() > 1 && grid.lines().size() > 1;
  return lines ? grid.lines() : good;
}

std::string candidate_name(const CellGroup& rival) {
  const std::string labels = listed_labels(rival.labels);
  return rival.labels.size() > 1 ? "(" + labels + ")" : labels;
}

// Formats a setting, for example as `cluster.a.count=3 and policy.allocator=drf`.
std::string setting_of(const SweepPlan& plan, const std::vector<std::string>& labels,
                       bool in_words) {
  const Grid& grid = plan.grid;
  const bool some = labels.size() < grid.axes().size();
  std::vector<std::string> paths;
  for (std::size_t i = 0; i < grid.axes().size(); ++i) {
    const Axis& axis = grid.axes()[i];
    const bool varies = has_fault_axis(grid) ? is_fault_axis(axis) : i == grid.main_axis();
    if (!some || !varies) paths.push_back(axis.path);
  }
  std::string text;
  for (std::size_t i = 0; i < labels.size(); ++i) {
    const std::string& path = paths[i];
    text +=
        (i > 0 ? " and " : "") +
        (in_words ? setting_phrase(path, plan.cells.front().imported_from) + " = " : path + "=") +
        labels[i];
  }
  return in_words ? "\"" + text + "\"" : text;
}

// Returns the candidate's mean in each of `columns`, with the sign chosen so that lower is better.
// These values break ties between candidates with the same mean.
std::vector<double> scores_of(const SweepFindings& findings, const CellGroup& rival,
                              const std::vector<std::size_t>& columns) {
  std::vector<double> marks;
  for (const std::size_t column : columns) {
    const auto own = findings.difference(rival.cells, {}, column);
    const double sign = more_is_better(findings.plan().columns[column].name) ? -1 : 1;
    marks.push_back(own ? sign * own->mean : std::numeric_limits<double>::infinity());
  }
  return marks;
}

// Ranks the candidates by the metric in `column`. Returns nullopt if they all have the same mean.
std::optional<Ranking> ranking_of(const SweepFindings& findings,
                                  const std::vector<CellGroup>& rivals, std::size_t column) {
  const double sign = more_is_better(findings.plan().columns[column].name) ? -1 : 1;
  std::vector<std::pair<double, std::size_t>> means;
  for (std::size_t i = 0; i < rivals.size(); ++i) {
    if (const auto own = findings.difference(rivals[i].cells, {}, column))
      means.emplace_back(sign * own->mean, i);
  }
  std::sort(means.begin(), means.end());
  if (means.size() < 2 || means.front().first == means.back().first) return std::nullopt;
  const std::vector<std::size_t> shown = findings.shown();
  const auto marks = [&](const auto& one) {
    return scores_of(findings, rivals[one.second], shown);
  };
  for (std::size_t i = 1; means[i].first == means[0].first; ++i) {
    if (marks(means[i]) < marks(means[0])) std::swap(means[i], means[0]);
  }
  Ranking ranking{rivals[means.front().second], sign * means.front().first, means.size() - 1};
  const ReplayError* const replay =
      error_of_wait(findings.plan().wait_errors, findings.plan().columns[column].name);
  const double error = replay != nullptr ? static_cast<double>(replay->error.ns) / 1e9 : 0;
  for (const auto& [mean, rival] : std::span(means).subspan(1)) {
    const auto difference = findings.difference(rivals[rival].cells, ranking.best.cells, column);
    const bool clear = difference && difference->interval &&
                       (difference->interval->low > error || difference->interval->high < -error);
    if (!clear) ranking.close.push_back(candidate_name(rivals[rival]));
    if (!clear && difference && std::abs(difference->mean) > error) ranking.needs_seeds = true;
  }
  return ranking;
}

std::string seeds_clause(const SweepFindings& findings, std::size_t cell) {
  return "in " + with_separators(findings.seeds_that_meet_goals(cell)) + " of " +
         counted(findings.plan().seeds.count(), "seed");
}

std::string value_with_unit(const SweepPlan& plan, std::size_t column, double value) {
  const Measure::Unit unit =
      column == kGoalsMetColumn ? Measure::Unit::Fraction : plan.columns[column].unit;
  const std::string& currency = plan.cells.front().currency;
  return figure_text(value, unit) +
         (unit == Measure::Unit::Money && !currency.empty() ? " " + currency : "");
}

// Returns the end of a sentence, which gives the setting's value for the first shown metric.
std::string figure_clause(const SweepFindings& findings, const CellGroup& choice) {
  for (const std::size_t column : findings.shown()) {
    const auto figure = findings.figure(worst_cell(findings, choice, column), column);
    if (!figure || column == kGoalsMetColumn) continue;
    return "; the " + figure_phrase(findings.plan().columns[column].name) + " is " +
           value_with_unit(findings.plan(), column, figure->mean) +
           (choice.cells.size() > 1 ? " with the worst fault." : ".");
  }
  return ".";
}

std::string missed_goals_headline(const SweepFindings& findings, bool in_words) {
  const auto good_seeds = [&](std::size_t cell) { return findings.seeds_that_meet_goals(cell); };
  const auto worst = [&](const CellGroup& one) {
    return std::ranges::min(one.cells, {}, good_seeds);
  };
  const CellGroup closest = std::ranges::max(choices_in(findings.plan().grid), {},
                                             [&](auto& one) { return good_seeds(worst(one)); });
  const bool has_faults = closest.cells.size() > 1;
  if (good_seeds(worst(closest)) == 0) {
    return has_faults ? "No setting meets the goals with every fault."
                      : "No setting meets the goals with any seed.";
  }
  return "No setting meets the goals reliably; with " +
         setting_of(findings.plan(), closest.labels, in_words) + " they are met " +
         seeds_clause(findings, worst(closest)) + (has_faults ? " with the worst fault." : ".");
}

// Returns the headline for a sweep in which only the faults vary, so that there is no setting to
// recommend.
std::string faults_headline(const SweepFindings& findings, bool in_words) {
  const SweepPlan& plan = findings.plan();
  CellGroup all = choices_in(plan.grid).front();
  const std::string figure = figure_clause(findings, all);
  if (plan.cells.front().goals.empty()) return "The scenario has no goals" + figure;
  std::erase_if(all.cells, [&](std::size_t cell) { return findings.meets_goals(cell); });
  if (all.cells.empty()) return "The goals are met with every fault" + figure;
  return "The goals are missed with " + with_separators(all.cells.size()) + " of " +
         counted(plan.cells.size(), "fault") + (all.cells.size() > 1 ? ", such as " : ", ") +
         setting_of(plan, plan.grid.labels(all.cells.front()), in_words) + figure;
}

// Returns a sentence that declines to recommend anything if the metric `name` is a wait, and the
// settings change it by less than the error of the trace replay. Otherwise returns an empty string.
std::string figure_caveat(const SweepFindings& findings, const std::string& name) {
  const SweepPlan& plan = findings.plan();
  const ReplayError* const replay = error_of_wait(plan.wait_errors, name);
  if (replay == nullptr) return "";
  const auto found = std::ranges::find(plan.columns, name, &Column::name);
  if (found == plan.columns.end()) return "";
  const auto column = static_cast<std::size_t>(found - plan.columns.begin());
  std::vector<double> means;
  for (const CellGroup& choice : choices_in(plan.grid)) {
    const auto wait = findings.figure(worst_cell(findings, choice, column), column);
    if (wait) means.push_back(wait->mean);
  }
  if (means.size() < 2) return "";
  const auto [least, most] = std::ranges::minmax(means);
  return caveat_on_effect(name, *replay, Duration{static_cast<std::int64_t>((most - least) * 1e9)});
}

// Returns a sentence that declines to recommend anything if the replay's error hides the effect of
// the settings, and otherwise an empty string. The first wait metric that the sweep compares
// decides this. If some setting misses the goals, the goals' metrics are considered before the
// shown metrics.
std::string sweep_caveat(const SweepFindings& findings) {
  const SweepPlan& plan = findings.plan();
  if (plan.wait_errors.empty()) return "";
  std::vector<std::string> names;
  if (good_choices(findings).size() < choices_in(plan.grid).size())
    names = plan.cells.front().goal_figures;
  for (const std::size_t column : findings.shown()) names.push_back(plan.columns[column].name);
  for (const std::string& name : names) {
    if (error_of_wait(plan.wait_errors, name) != nullptr) return figure_caveat(findings, name);
  }
  return figure_caveat(findings, "job_waiting.mean");
}

}  // namespace

bool varies_only_faults(const Grid& grid) {
  return grid.cells() > 1 && choices_in(grid).size() == 1;
}

Recommendation recommendation_of(const SweepFindings& findings, bool in_words) {
  const SweepPlan& plan = findings.plan();
  const Grid& grid = plan.grid;
  const bool has_goals = !plan.cells.front().goals.empty();
  if (grid.cells() == 1) {
    return {(has_goals ? "The goals are met " + seeds_clause(findings, 0)
                       : "The scenario has no goals") +
            figure_clause(findings, {.cells = {0}})};
  }
  if (varies_only_faults(grid)) return {faults_headline(findings, in_words)};
  if (std::string doubt = sweep_caveat(findings); !doubt.empty()) return {std::move(doubt)};
  std::vector<CellGroup> good = good_choices(findings);
  if (good.empty()) return {missed_goals_headline(findings, in_words)};
  const bool has_faults = good[0].cells.size() > 1;
  const std::string goals = has_faults ? "the goals with every fault" : "the goals";
  if (good.size() == 1) {
    return {"Only " + setting_of(plan, good[0].labels, in_words) + " meets " + goals +
                figure_clause(findings, good[0]),
            good[0].cells};
  }
  std::string text =
      has_goals ? "All settings meet " + goals + "; " : "The scenario has no goals; ";
  if (const std::size_t choices = choices_in(grid).size(); good.size() < choices) {
    text = with_separators(good.size()) + " of " + counted(choices, "setting") + " meet " + goals +
           "; of these, ";
  }
  const std::size_t before = good.size();
  keep_most_complete(findings, good);
  if (good.size() == 1)
    return {text + setting_of(plan, good[0].labels, in_words) + " fits the most jobs.",
            good[0].cells};
  if (good.size() < before) text += "among those that fit the most jobs, ";
  for (const std::size_t column : findings.shown()) {
    const auto ranking = ranking_of(findings, candidates_in(findings, column), column);
    const std::string& name = plan.columns[column].name;
    if (!ranking || !figure_caveat(findings, name).empty()) continue;
    text += setting_of(plan, ranking->best.labels, in_words) +
            (more_is_better(name) ? " has the highest " : " has the lowest ") +
            figure_phrase(name) + ", " + value_with_unit(plan, column, ranking->mean);
    const std::string& along = grid.axes()[grid.main_axis()].path;
    if (ranking->best.cells.size() > 1)
      text += " over all values of " +
              (in_words ? setting_phrase(along, plan.cells.front().imported_from) : along);
    if (has_faults) text += " with its worst fault";
    if (plan.seeds.count() == 1) text += ", with a single seed";
    const std::size_t close = plan.seeds.count() > 1 ? ranking->close.size() : 0;
    if (close > 0)
      text += ", but " + counted(close, "other") + (close == 1 ? " is" : " are") +
              " not clearly different";
    const std::vector<std::size_t>& best = ranking->best.cells;
    return {text + ".", has_faults ? with_all_faults(grid, best.front()) : best};
  }
  return {text + setting_of(plan, good[0].labels, in_words) +
          " is listed first, but the figures do not favour any setting."};
}

bool ranking_needs_seeds(const SweepFindings& findings) {
  return std::ranges::any_of(findings.shown(), [&](std::size_t column) {
    const auto ranking = ranking_of(findings, candidates_in(findings, column), column);
    return ranking && ranking->needs_seeds;
  });
}

std::string verdict_on_figure(const SweepFindings& findings, std::size_t column,
                              const std::string& name) {
  constexpr std::size_t kNamedMax = 5;
  const SweepPlan& plan = findings.plan();
  const std::vector<CellGroup> rivals = candidates_in(findings, column);
  if (rivals.size() < 2 || !sweep_caveat(findings).empty()) return "";
  if (!figure_caveat(findings, plan.columns[column].name).empty())
    return name + " differs by less than the replay error.";
  const std::size_t choices = choices_in(plan.grid).size();
  std::string text = name;
  if (rivals.front().cells.size() > 1) {
    text = "Over all values of " + plan.grid.axes()[plan.grid.main_axis()].path + ", " + name;
  } else if (rivals.size() < good_choices(findings).size()) {
    text = "Among the settings that fit the most jobs, " + name;
  } else if (rivals.size() < choices) {
    text = "Among the settings that meet the goals, " + name;
  }
  if (choices < plan.cells.size()) text += " with the worst fault";
  const auto ranking = ranking_of(findings, rivals, column);
  if (!ranking) return text + " does not differ.";
  const std::vector<std::string>& close = ranking->close;
  text += (more_is_better(plan.columns[column].name) ? " is highest with " : " is lowest with ") +
          candidate_name(ranking->best);
  if (plan.seeds.count() == 1) return text + ".";
  if (close.empty())
    return text + (findings.has_intervals() ? ", and the difference is clear." : ".");
  if (close.size() == ranking->other_count) return text + ", but no difference is clear.";
  if (close.size() > kNamedMax) {
    return text + ". " + with_separators(close.size()) + " others are not clearly different.";
  }
  return text + ". Not clearly different: " + listed_labels(close) + ".";
}

}  // namespace meseta::planning
