#include "planning/sweep/row.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "engine/base/number_text.hpp"
#include "engine/event/decoder.hpp"
#include "engine/event/encoder.hpp"
#include "model/results/measures.hpp"
#include "model/results/money_figures.hpp"
#include "planning/money/cost_ledger.hpp"
#include "planning/run/replay_error.hpp"
#include "planning/trials/trial.hpp"

namespace meseta::planning {

namespace {

constexpr std::size_t kChecksumDigits = 32;

std::string checksum_of_row(std::string_view bytes) {
  Digest digest;
  digest.fold_bytes(bytes.data(), bytes.size());
  return digest.hex();
}

std::set<Text> accounts_of_jobs(const Scenario& scenario) {
  std::set<Text> accounts;
  for (const TraceSpec& trace : scenario.traces) {
    for (const TraceJob& job : trace.jobs) accounts.insert(job.accounting.account);
  }
  accounts.erase(Text());
  return accounts;
}

}  // namespace

std::string figure_of_goal(const Goal& goal) {
  std::string name = goal.path;
  if (!goal.framework.empty()) name += " for " + goal.framework;
  if (goal.from > Duration{}) name += " from " + print_duration(goal.from.ns);
  if (goal.to) name += " to " + print_duration(goal.to->ns);
  return name;
}

std::vector<Column> columns_of(const RunPlan& plan) {
  std::vector<Column> columns{{std::string(kGoalsMet), Measure::Unit::Count}};
  std::map<std::string, Measure::Unit> units;
  for (const auto& [path, measure] : measures(Summary{})) {
    if (!depends_on_computer(path)) columns.push_back({path, measure.unit});
  }
  const std::vector<NamedMeasure> of_framework = measures(FrameworkSummary{});
  for (const auto& [path, measure] : of_framework) units[path] = measure.unit;
  for (const auto& [path, measure] : measures(Summary{.critical_path = {.jobs = 1}}))
    units[path] = measure.unit;
  std::size_t frameworks = 0;
  for (const FrameworkSpec& framework : plan.scenario.frameworks) {
    if (framework.count != 1 || ++frameworks > kRowFrameworksMax) continue;
    for (const auto& [path, measure] : of_framework) {
      columns.push_back({path + " for " + framework.name, measure.unit});
    }
  }
  for (const auto& [path, measure] : money_measures(money_before_run(plan.scenario))) {
    columns.push_back({path, measure.unit});
  }
  for (const Goal& goal : plan.goals) {
    const std::string name = figure_of_goal(goal);
    const bool known = std::any_of(columns.begin(), columns.end(),
                                   [&](const Column& column) { return column.name == name; });
    if (!known) columns.push_back({name, units[goal.path]});
  }
  for (const Text& account : accounts_of_jobs(plan.scenario)) {
    columns.push_back({wait_of_account(account.str()), Measure::Unit::Millis});
  }
  return columns;
}

Row row_of(const Summary& summary, std::span<const Goal> goals, std::span<const Column> columns) {
  std::map<std::string, Measure> all;
  for (const auto& [path, measure] : measures(summary)) all[path] = measure;
  for (const FrameworkSummary& framework : summary.frameworks_detail) {
    const std::string suffix = " for " + framework.name;
    const auto matches = [&](const Column& column) { return column.name.ends_with(suffix); };
    if (std::none_of(columns.begin(), columns.end(), matches)) continue;
    for (const auto& [path, measure] : measures(framework)) all[path + suffix] = measure;
  }
  for (const GroupWaits& account : summary.accounts) {
    all[wait_of_account(account.name)] = Measure::millis(account.waiting.mean);
  }
  bool met = summary.violations.empty();
  for (std::size_t i = 0; i < goals.size(); ++i) {
    all[figure_of_goal(goals[i])] = summary.goals[i].value;
    met = met && summary.goals[i].met;
  }
  all[std::string(kGoalsMet)] = Measure::count(met ? 1 : 0);

  Row row{.digest = summary.digest.hex(),
          .violations = summary.violations,
          .warnings = summary.warnings,
          .jobs_too_large = summary.jobs.too_large};
  for (const GoalResult& goal : summary.goals) {
    if (goal.met) continue;
    row.missed_goals.push_back(
        goal.expr + (goal.why_unmeasured.empty() ? "" : " (" + goal.why_unmeasured + ")"));
  }
  for (const Column& column : columns) {
    const auto found = all.find(column.name);
    const bool present = found != all.end() && found->second.present;
    row.values.push_back(present ? std::optional(found->second.value) : std::nullopt);
  }
  return row;
}

std::string row_bytes(const Row& row) {
  std::string bytes;
  Encoder(bytes).encode(row);
  return checksum_of_row(bytes) + bytes;
}

std::optional<Row> read_row(std::string_view bytes) {
  if (bytes.size() < kChecksumDigits) return std::nullopt;
  const std::string_view content = bytes.substr(kChecksumDigits);
  if (!bytes.starts_with(checksum_of_row(content))) return std::nullopt;
  Decoder decoder;
  decoder.feed(content);
  Row row;
  decoder.decode(row);
  if (!decoder.done()) return std::nullopt;
  return row;
}

}  // namespace meseta::planning
