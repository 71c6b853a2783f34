#include "planning/trials/trial.hpp"

#include <utility>

#include "engine/base/try.hpp"
#include "model/reader/external_section.hpp"
#include "model/reader/reader.hpp"
#include "modules/loader/modules.hpp"
#include "planning/run/crash_report.hpp"
#include "planning/run/simulation.hpp"

namespace meseta::planning {

bool depends_on_computer(const std::string& path) {
  return path == "wall" || path == "peak_rss" || path == "failover.wall";
}

Result<RunPlan> plan_trial(const std::string& path, const std::vector<std::string>& overrides,
                           std::vector<std::string>* warnings) {
  auto file = read_scenario_file(path, overrides);
  TRY(file);
  if (const auto unused = unused_external_warning(file->scenario))
    file->warnings.push_back(*unused);
  if (warnings != nullptr) *warnings = std::move(file->warnings);
  RunPlan plan{.scenario_path = path,
               .scenario = std::move(file->scenario),
               .compare_with = std::move(file->compare_with),
               .detail_given = file->detail_given};
  TRY(process_modules().check_policy(plan.scenario.policy.allocator));
  auto goals = goals_of(path, plan.scenario);
  TRY(goals);
  plan.scenario.goals.clear();
  for (Goal& goal : *goals) {
    if (!depends_on_computer(goal.path)) {
      plan.scenario.goals.push_back({.expr = goal.expr});
      plan.goals.push_back(std::move(goal));
    } else if (warnings != nullptr) {
      warnings->push_back("left out the goal '" + goal.expr +
                          "', which depends on the machine that runs the simulation");
    }
  }
  plan.again = command_without_seed(plan, overrides);
  return plan;
}

RunOutcome run_trial(RunPlan plan, std::uint64_t seed) {
  plan.scenario.seed = seed;
  Progress silent(false, 0);
  const auto module_failure = process_modules().note_failure();
  Simulation simulation(plan.scenario, {.goals = plan.goals, .lists_all_waits = false}, silent);
  const CrashReport crash(plan.again + " --seed " + std::to_string(seed), simulation.dispatcher());
  simulation.run();
  RunOutcome outcome = simulation.outcome();
  Summary& summary = outcome.summary;
  summary.failover.wall = {};
  if (!module_failure->empty()) summary.warnings.push_back(*module_failure);
  add_goal_results(plan.goals, outcome);
  return outcome;
}

}  // namespace meseta::planning
