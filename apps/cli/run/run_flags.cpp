#include "cli/run/run_flags.hpp"

#include <array>
#include <filesystem>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/run/known_backends.hpp"
#include "engine/base/try.hpp"
#include "engine/event/history.hpp"
#include "model/reader/external_section.hpp"
#include "model/reader/part_place.hpp"
#include "model/reader/reader.hpp"
#include "modules/loader/modules.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

// The maximum size of the encoded scenario in a history file. It leaves 1024 bytes for the other
// fields of the first record.
constexpr std::size_t kConfigurationMax = kHistoryRecordMax - 1024;

constexpr std::array kOutFiles{"report.html", "summary.json", "summary.txt", "timeseries.csv",
                               "waits.csv",   "jobs.csv",     "history.bin", "job_tasks.csv"};

Result<const planning::Backend*> backend_of(const Flags& flags) {
  const std::string name = flags.get("backend").value_or("sim");
  if (const planning::Backend* const backend = find_backend(name)) return backend;
  std::string names;
  for (const planning::Backend& known : backends())
    names += (names.empty() ? "" : " or ") + known.name;
  return invalid_value("--backend", name, names);
}

// Handles the parts of the scenario that the backend does not support. With --skip-unsupported,
// they are removed if possible. Otherwise returns an error.
Result<void> fit_to_backend(const Flags& flags, planning::RunPlan& plan) {
  if (plan.backend->strip == nullptr) return {};
  for (const planning::Unsupported& found : plan.backend->strip(plan.scenario)) {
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

Result<void> check_policies(const planning::RunPlan& plan) {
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

// Returns true if both paths name the same file or folder, even if it does not exist yet.
bool is_same_path(const std::filesystem::path& one, const std::filesystem::path& other) {
  std::error_code ignored;
  const auto whole = [&](const std::filesystem::path& path) {
    return std::filesystem::weakly_canonical(std::filesystem::absolute(path, ignored), ignored) /
           "";
  };
  return whole(one) == whole(other);
}

Result<void> check_trace(const planning::RunPlan& plan, const std::filesystem::path& trace,
                         std::vector<std::string> taken) {
  if (plan.history) taken.push_back(*plan.history);
  for (const char* const name : kOutFiles) {
    if (plan.out) taken.push_back(*plan.out + "/" + name);
  }
  for (const std::string& path : taken) {
    if (trace.empty() || !is_same_path(trace, path)) continue;
    return refuse(quoted_value("--trace", trace) +
                  ": the run already reads or writes this file; choose another name");
  }
  std::error_code ignored;
  const bool in_new_folder = plan.out && !std::filesystem::exists(*plan.out, ignored) &&
                             trace.has_filename() && is_same_path(trace.parent_path(), *plan.out);
  return in_new_folder ? Result<void>{} : check_file("--trace", trace);
}

Result<void> read_report_points(const Flags& flags, planning::RunPlan& plan) {
  const auto text = flags.get("report-points");
  if (!text) return {};
  const auto points = parse_number("--report-points", *text, planning::kReportPointsMin,
                                   planning::kReportPointsMax);
  TRY(points);
  if (!plan.out && !plan.trace) {
    return refuse("--report-points: the run writes no report or trace; add --out or --trace");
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

Result<void> check_outputs(const planning::RunPlan& plan, const std::vector<std::string>& inputs) {
  if (plan.out) {
    TRY(check_out(*plan.out, inputs));
  }
  if (plan.trace) {
    TRY(check_trace(plan, *plan.trace, inputs));
  }
  if (!plan.history) return {};
  if (plan.configuration.size() > kConfigurationMax) {
    return refuse("--history: the scenario and its traces are too large for a history file");
  }
  return check_file("--history", *plan.history);
}

}  // namespace

Result<planning::RunPlan> plan_run(const Flags& flags) {
  planning::RunPlan plan{.scenario_path = flags.argument(),
                         .out = flags.get("out"),
                         .history = flags.get("history"),
                         .trace = flags.get("trace"),
                         .json = flags.has("json"),
                         .chart = flags.has("chart")};
  TRY(read_report_points(flags, plan));
  const auto backend = backend_of(flags);
  TRY(backend);
  plan.backend = *backend;
  std::optional<std::uint64_t> seed;
  if (const auto text = flags.get("seed")) {
    const auto number = parse_number("--seed", *text);
    TRY(number);
    seed = *number;
  }
  const std::vector<std::string> overrides = flags.all("set");
  auto file = read_scenario_file(plan.scenario_path, overrides);
  TRY(file);
  if (const auto unused = unused_external_warning(file->scenario))
    file->warnings.push_back(*unused);
  for (const std::string& warning : file->warnings) complain("warning: " + warning);
  plan.scenario = std::move(file->scenario);
  plan.compare_with = std::move(file->compare_with);
  TRY(check_policies(plan));
  if (seed) plan.scenario.seed = *seed;
  TRY(fit_to_backend(flags, plan));
  auto goals = planning::goals_of(plan.scenario_path, plan.scenario);
  TRY(goals);
  plan.goals = std::move(*goals);
  if (plan.out || plan.history) plan.configuration = encode_scenario(plan.scenario);
  TRY(check_outputs(plan, file->inputs));
  plan.changed = std::ranges::any_of(
      overrides, [](const std::string& one) { return !one.starts_with("detail="); });
  plan.again = planning::command_without_seed(plan, overrides) + " --seed " +
               std::to_string(plan.scenario.seed);
  return plan;
}

}  // namespace meseta::cli
