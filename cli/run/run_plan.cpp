#include "cli/run/run_plan.hpp"

#include <array>
#include <filesystem>
#include <fstream>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/flags/shell_word.hpp"
#include "cli/run/backend.hpp"
#include "cli/terminal/output_file.hpp"
#include "engine/event/history.hpp"
#include "loader/modules.hpp"
#include "scenarios/part_place.hpp"
#include "scenarios/reader.hpp"

namespace meseta::cli {

namespace {

// Leaves room for the other fields in the first record of a history.
constexpr std::size_t kConfigurationMax = kHistoryRecordMax - 1024;

constexpr std::array kOutFiles{"report.html", "summary.json", "summary.txt", "timeseries.csv",
                               "waits.csv",   "jobs.csv",     "history.bin"};

// Whether the goal is in quotes. Then its text begins one column later.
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

Result<const Backend*> backend_of(const Flags& flags) {
  const std::string name = flags.get("backend").value_or("sim");
  if (const Backend* const backend = find_backend(name)) return backend;
  std::string names;
  for (const Backend& known : backends()) names += (names.empty() ? "" : " or ") + known.name;
  return invalid_value("--backend", name, names);
}

// Removes what the backend does not support from the scenario, or refuses it.
Result<void> fit_to_backend(const Flags& flags, RunPlan& plan) {
  if (plan.backend->strip == nullptr) return {};
  for (const Unsupported& found : plan.backend->strip(plan.scenario)) {
    const std::string message =
        place_of_part(plan.scenario_path, flags.all("set"), found.part) + ": " + found.why;
    if (!found.expected.empty()) return refuse(message + "; expected " + found.expected);
    if (!flags.has("skip-unsupported")) {
      return refuse(message + "; remove this part, or add --skip-unsupported");
    }
    plan.left_out.push_back(message);
  }
  return {};
}

Result<void> check_policies(const RunPlan& plan) {
  for (const auto& [flag, given] : {std::pair{"--trace", plan.trace.has_value()},
                                    {"--history", plan.history.has_value()},
                                    {"--chart", plan.chart}}) {
    if (!given || plan.compare_with.empty()) continue;
    return refuse(
        std::string(flag) +
        ": the scenario compares several policies; add --set policy.compare_with=[] to run one");
  }
  Result<void> checked = process_modules().check_policy(plan.scenario.policy.allocator);
  for (const std::string& name : plan.compare_with) {
    if (checked) checked = process_modules().check_policy(name);
  }
  return checked;
}

// Also for paths that do not exist yet.
bool is_same_path(const std::filesystem::path& one, const std::filesystem::path& other) {
  std::error_code ignored;
  const auto whole = [&](const std::filesystem::path& path) {
    return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored) /
           "";
  };
  return whole(one) == whole(other);
}

Result<void> check_trace(const RunPlan& plan, const std::filesystem::path& trace,
                         std::vector<std::string> taken) {
  if (plan.history) taken.push_back(*plan.history);
  for (const char* const name : kOutFiles) {
    if (plan.out) taken.push_back(*plan.out + "/" + name);
  }
  for (const std::string& path : taken) {
    if (trace.empty() || !is_same_path(trace, path)) continue;
    return refuse(quoted_value("--trace", trace) +
                  ": the run reads or writes this file already; choose another name");
  }
  std::error_code ignored;
  const bool in_new_folder = plan.out && !std::filesystem::exists(*plan.out, ignored) &&
                             trace.has_filename() && is_same_path(trace.parent_path(), *plan.out);
  return in_new_folder ? Result<void>{} : check_file("--trace", trace);
}

Result<void> read_report_points(const Flags& flags, RunPlan& plan) {
  const auto text = flags.get("report-points");
  if (!text) return {};
  const auto points = parse_number("--report-points", *text, kReportPointsMin, kReportPointsMax);
  if (!points) return tl::unexpected(points.error());
  if (!plan.out && !plan.trace) {
    return refuse("--report-points: nothing is written that has points; add --out or --trace");
  }
  plan.report_points = *points;
  return {};
}

Result<void> check_out(const std::string& out, const std::vector<std::string>& inputs) {
  for (const char* const name : kOutFiles) {
    for (const std::string& input : inputs) {
      if (out.empty() || !is_same_path(out + "/" + name, input)) continue;
      return refuse(quoted_value("--out", out) + ": the results would replace " + input +
                    ", which the scenario reads; choose another folder");
    }
  }
  return check_folder("--out", out);
}

Result<void> check_outputs(const RunPlan& plan, const std::vector<std::string>& inputs) {
  if (plan.out) {
    if (auto checked = check_out(*plan.out, inputs); !checked) return checked;
  }
  if (plan.trace) {
    if (auto checked = check_trace(plan, *plan.trace, inputs); !checked) return checked;
  }
  if (!plan.history) return {};
  if (plan.configuration.size() > kConfigurationMax) {
    return refuse("--history: the scenario with its traces is too large for a history");
  }
  return check_file("--history", *plan.history);
}

}  // namespace

RunPlan with_policy(RunPlan plan, const std::string& allocator) {
  plan.scenario.policy.allocator = allocator;
  plan.compare_with.clear();
  if (plan.out) plan.configuration = encode_scenario(plan.scenario);
  // A page that others see should not have the whole path of a script.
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

Result<std::vector<Goal>> goals_of(const std::string& path, const Scenario& scenario) {
  const std::vector<std::string> frameworks = framework_names(scenario);
  std::vector<Goal> goals;
  for (const GoalSpec& spec : scenario.goals) {
    auto goal = parse_goal(spec.expr, frameworks);
    if (!goal) {
      return refuse(place_of(path, spec, goal.error().offset) + ": " + goal.error().message);
    }
    if (scenario.duration && goal->from >= *scenario.duration) {
      return refuse(place_of(path, spec, 0) +
                    ": the run ends before the time after 'from'; expected an earlier one");
    }
    goals.push_back(std::move(*goal));
  }
  return goals;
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

Result<RunPlan> plan_run(const Flags& flags) {
  RunPlan plan{.scenario_path = flags.argument(),
               .out = flags.get("out"),
               .history = flags.get("history"),
               .trace = flags.get("trace"),
               .json = flags.has("json"),
               .chart = flags.has("chart")};
  if (auto read = read_report_points(flags, plan); !read) return tl::unexpected(read.error());
  const auto backend = backend_of(flags);
  if (!backend) return tl::unexpected(backend.error());
  plan.backend = *backend;
  std::optional<std::uint64_t> seed;
  if (const auto text = flags.get("seed")) {
    const auto number = parse_number("--seed", *text);
    if (!number) return tl::unexpected(number.error());
    seed = *number;
  }
  const std::vector<std::string> overrides = flags.all("set");
  auto file = read_scenario_file(plan.scenario_path, overrides);
  if (!file) return tl::unexpected(file.error());
  for (const std::string& warning : file->warnings) complain("warning: " + warning);
  plan.scenario = std::move(file->scenario);
  plan.compare_with = std::move(file->compare_with);
  if (auto checked = check_policies(plan); !checked) return tl::unexpected(checked.error());
  if (seed) plan.scenario.seed = *seed;
  if (auto fits = fit_to_backend(flags, plan); !fits) return tl::unexpected(fits.error());
  auto goals = goals_of(plan.scenario_path, plan.scenario);
  if (!goals) return tl::unexpected(goals.error());
  plan.goals = std::move(*goals);
  if (plan.out || plan.history) plan.configuration = encode_scenario(plan.scenario);
  if (auto checked = check_outputs(plan, file->inputs); !checked)
    return tl::unexpected(checked.error());
  plan.again =
      command_without_seed(plan, overrides) + " --seed " + std::to_string(plan.scenario.seed);
  return plan;
}

}  // namespace meseta::cli
