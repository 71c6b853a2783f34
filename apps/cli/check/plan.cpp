#include "cli/check/plan.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include "backends/sim/check/recovery.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/jobs_flag.hpp"
#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "model/reader/external_section.hpp"
#include "model/reader/reader.hpp"
#include "model/results/external_figures.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/forms.hpp"
#include "modules/loader/modules.hpp"
#include "planning/run/run_plan.hpp"
#include "planning/trials/in_parallel.hpp"
#include "planning/trials/seeds.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

// The number of seeds to run if neither --seeds nor --for is given.
constexpr std::uint64_t kDefaultSeeds = 100;
constexpr std::uint64_t kExternalSeeds = 50;

Result<void> read_seeds(const Flags& flags, planning::Campaign::Options& campaign) {
  if (const auto text = flags.get("for")) {
    const auto lasts = parse_duration(*text);
    if (!lasts || *lasts == 0) {
      return invalid_value("--for", *text, "a duration such as 30s or 10m");
    }
    campaign.lasts = nanoseconds(*lasts);
    campaign.last_seed = planning::kSeedMax;
  }
  const auto text = flags.get("seeds");
  if (!text) return {};
  const auto seeds = planning::parse_seeds(*text);
  TRY(seeds);
  campaign.first_seed = seeds->first;
  campaign.last_seed = seeds->last;
  return {};
}

std::string comma_list(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + name;
  return text;
}

Result<std::vector<FaultSpec::Kind>> read_kinds(const std::string& text) {
  std::vector<FaultSpec::Kind> kinds;
  if (text == "none") return kinds;
  if (text == "all") {
    for (const FaultKind& kind : fault_kinds()) kinds.push_back(kind.kind);
    return kinds;
  }
  const auto names = read_kind_names(text);
  TRY(names);
  for (const std::string& name : *names) kinds.push_back(find_fault_kind(name)->kind);
  return kinds;
}

// Returns an error if a goal is invalid or cannot be measured in this run. Otherwise the check
// would seem to pass when a goal is misspelled, or when the user has forgotten `-- COMMAND`.
Result<void> check_goals(const std::string& path, const Scenario& scenario) {
  const auto goals = parse_goals(scenario);
  if (!goals) return refuse(path + ": " + goals.error().message);
  for (const Goal& goal : *goals) {
    // A goal that is not judged under faults is only listed in the output, so it need not be
    // measurable.
    if (!is_external(goal) && !why_not_judged(goal).empty()) continue;
    const std::string why = planning::why_unmeasured(goal, scenario);
    if (!why.empty()) return refuse((path + ": ") += why);
  }
  return {};
}

Result<void> check_junit_file(const planning::CheckPlan& plan) {
  if (!plan.junit) return {};
  std::error_code ignored;
  if (plan.junit == plan.history ||
      std::filesystem::equivalent(*plan.junit, plan.scenario_path, ignored)) {
    return invalid_value("--junit", *plan.junit, "a file that is not the scenario or the history");
  }
  return check_file("--junit", *plan.junit);
}

}  // namespace

Result<std::vector<std::string>> read_kind_names(const std::string& text,
                                                 std::vector<std::string> names) {
  for (const FaultKind& kind : fault_kinds()) names.emplace_back(kind.name);
  std::vector<std::string> given;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(',', at), text.size());
    const std::string& name = given.emplace_back(text.substr(at, end - at));
    at = end + 1;
    if (std::find(names.begin(), names.end(), name) != names.end()) continue;
    if (find_external_kind(name) != nullptr) {
      return refuse("--faults: '" + name +
                    "' applies only to an external framework; add `-- COMMAND`");
    }
    const std::string near(closest(name, names));
    return refuse("--faults: unknown kind '" + name + "'; " +
                  (near.empty() ? "expected all, none, or some of " + comma_list(names)
                                : "did you mean '" + near + "'?"));
  }
  return given;
}

Result<planning::CheckPlan> plan_check(const Flags& flags) {
  planning::CheckPlan plan{.scenario_path = flags.argument(),
                           .overrides = flags.all("set"),
                           .faults = flags.get("faults").value_or("all"),
                           .out = flags.get("out").value_or("."),
                           .history = flags.get("history"),
                           .require_coverage = flags.has("require-coverage"),
                           .json = flags.has("json"),
                           .junit = flags.get("junit")};
  const bool external = !flags.command().empty();
  planning::Campaign::Options& campaign = plan.campaign;
  campaign.last_seed = external ? kExternalSeeds : kDefaultSeeds;
  campaign.fail_fast = flags.has("fail-fast");
  TRY(read_seeds(flags, campaign));
  if (plan.history && campaign.first_seed != campaign.last_seed) {
    return refuse("--history: needs a single seed; add --seeds N");
  }
  const auto jobs = jobs_of(flags);
  TRY(jobs);
  campaign.jobs = *jobs;
  auto kinds = read_kinds(external ? "none" : plan.faults);
  TRY(kinds);
  campaign.request.kinds = std::move(*kinds);

  std::vector<std::string> warnings;
  auto scenario = read_scenario(plan.scenario_path, plan.overrides, &warnings);
  TRY(scenario);
  if (scenario->detail != Scenario::Detail::Full) {
    return refuse(plan.scenario_path +
                  ": detail is 'placement', but `check` tests each message under faults; add --set "
                  "detail=full");
  }
  if (!external) TRY(check_goals(plan.scenario_path, *scenario));
  if (const auto unused = unused_external_warning(*scenario); unused && !external)
    warnings.push_back(*unused);
  for (const std::string& warning : warnings) complain("warning: " + warning);
  if (!scenario->duration) {
    return refuse(plan.scenario_path +
                  ":1:1: missing duration; `check` needs one, as faults are healed at its end");
  }
  TRY(process_modules().check_policy(scenario->policy.allocator));
  campaign.request.scenario = std::move(*scenario);
  TRY(check_folder("--out", plan.out));
  TRY(check_junit_file(plan));
  if (!plan.history) return plan;
  TRY(check_file("--history", *plan.history));
  return plan;
}

}  // namespace meseta::cli
