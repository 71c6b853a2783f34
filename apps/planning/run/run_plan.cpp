#include "planning/run/run_plan.hpp"

#include <array>
#include <filesystem>
#include <fstream>
#include <utility>

#include "model/reader/reader.hpp"
#include "model/results/external_figures.hpp"
#include "model/results/money_figures.hpp"
#include "planning/money/cost_ledger.hpp"
#include "planning/run/backend.hpp"
#include "planning/run/module_arguments.hpp"
#include "text/shell_word.hpp"

namespace meseta::planning {

namespace {

constexpr const char* kEndsBeforeFrom =
    "the run ends before the goal's 'from' time; expected an earlier time";

// Returns true if the goal is written in quotes in the file. Its text then begins one column after
// `goal.column`.
bool is_quoted(const std::string& path, const GoalSpec& goal) {
  std::ifstream file(path);
  std::string line;
  for (std::uint32_t i = 0; i < goal.line; ++i) {
    if (!std::getline(file, line)) return false;
  }
  if (goal.column == 0 || goal.column > line.size()) return false;
  const char first = line[goal.column - 1];
  return first == '"' || first == '\'';
}

std::string place_of(const std::string& path, const GoalSpec& goal, std::size_t offset) {
  if (goal.line == 0) return "--set goals: '" + goal.expr + "'";
  const std::size_t column = goal.column + offset + (is_quoted(path, goal) ? 1 : 0);
  return path + ":" + std::to_string(goal.line) + ":" + std::to_string(column);
}

}  // namespace

RunPlan with_policy(RunPlan plan, const std::string& allocator) {
  plan.scenario.policy.allocator = allocator;
  plan.compare_with.clear();
  plan.changed = true;
  if (plan.out) plan.configuration = encode_scenario(plan.scenario);
  // Make the path of a policy script relative, because the command appears in a report that other
  // people may read.
  std::error_code ignored;
  const std::filesystem::path path(allocator);
  const std::string name =
      path.is_absolute() ? path.lexically_proximate(std::filesystem::current_path(ignored)).string()
                         : allocator;
  plan.again += " --set 'policy.compare_with=[]' --set " + shell_word("policy.allocator=" + name);
  return plan;
}

std::vector<std::string> framework_names(const Scenario& scenario) {
  std::vector<std::string> names;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    for (std::uint32_t i = 0; i < framework.count; ++i)
      names.push_back(framework_name(framework, i));
  }
  return names;
}

std::string why_unmeasured(const Goal& goal, const Scenario& scenario) {
  if (is_external(goal)) {
    return "'" + goal.path +
           "' is a figure of an external framework, but this run has no external framework; use "
           "`meseta check SCENARIO -- COMMAND`";
  }
  if (scenario.duration && goal.from >= *scenario.duration) return kEndsBeforeFrom;
  if (!goal.framework.empty() && !is_about_outages(goal) &&
      std::ranges::count(framework_names(scenario), goal.framework) == 0) {
    return "'" + goal.framework +
           "' is a service, for which only `availability` and `outage` are measured";
  }
  if (!goal.path.starts_with("money.")) return "";
  const Money money = money_before_run(scenario);
  if (!money.priced) return "no agent has a price; add 'price' to the cluster's agent classes";
  for (const NamedMeasure& known : money_measures(money)) {
    if (known.path == goal.path) return "";
  }
  return "there is no role '" + goal.path.substr(kRoleMoney.size()) +
         "'; expected the role of a framework or a service";
}

std::vector<LossSummary> loss_summaries(const std::vector<ImportLoss>& losses) {
  constexpr std::array kDirections{"either", "optimistic", "pessimistic"};
  std::vector<LossSummary> summaries;
  summaries.reserve(losses.size());
  for (const ImportLoss& loss : losses) {
    summaries.push_back({loss.what, loss.tasks, loss.agents,
                         kDirections.at(static_cast<std::size_t>(loss.error_direction))});
  }
  return summaries;
}

namespace {

// Returns the reason why a goal about an external framework cannot be measured, or an empty string
// if it can be measured.
std::string why_unserved(const Goal& goal, const Scenario& scenario) {
  if (scenario.duration && goal.from >= *scenario.duration) return kEndsBeforeFrom;
  if (!is_about_outages(goal) || scenario.external.wanted_tasks > 0) return "";
  return "'" + goal.path + "' needs the number of tasks that should run; set external.wants";
}

Result<std::vector<Goal>> checked_goals(const std::string& path, const Scenario& scenario,
                                        bool served) {
  const std::vector<std::string> subjects = goal_subjects(scenario);
  std::vector<Goal> goals;
  for (const GoalSpec& spec : scenario.goals) {
    auto goal = parse_goal(spec.expr, subjects);
    if (!goal) {
      return refuse(place_of(path, spec, goal.error().offset) + ": " + goal.error().message);
    }
    const std::string why = served && is_external(*goal) ? why_unserved(*goal, scenario)
                                                         : why_unmeasured(*goal, scenario);
    if (!why.empty()) return refuse(place_of(path, spec, 0) + ": " + why);
    goals.push_back(std::move(*goal));
  }
  return goals;
}

}  // namespace

Result<std::vector<Goal>> goals_of(const std::string& path, const Scenario& scenario) {
  return checked_goals(path, scenario, /*served=*/false);
}

Result<std::vector<Goal>> served_goals_of(const std::string& path, const Scenario& scenario) {
  return checked_goals(path, scenario, /*served=*/true);
}

std::string command_without_seed(const RunPlan& plan, const std::vector<std::string>& overrides) {
  std::string command = "meseta run " + shell_word(plan.scenario_path);
  if (plan.backend != nullptr && plan.backend->name != "sim")
    command += " --backend " + plan.backend->name;
  if (!plan.left_out.empty()) command += " --skip-unsupported";
  for (const std::string& text : overrides) {
    const std::string word = shell_word(text);
    command += " --set " + (word == text ? "'" + text + "'" : word);
  }
  return command + shell_words(module_arguments());
}

}  // namespace meseta::planning
