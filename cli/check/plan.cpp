#include "cli/check/plan.hpp"

#include <algorithm>
#include <utility>

#include "cli/flags/exit_status.hpp"
#include "cli/flags/jobs_flag.hpp"
#include "engine/base/closest.hpp"
#include "engine/base/try.hpp"
#include "model/reader/reader.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "model/scenario/forms.hpp"
#include "modules/loader/modules.hpp"
#include "planning/trials/in_parallel.hpp"
#include "planning/trials/seeds.hpp"
#include "text/output_file.hpp"

namespace meseta::cli {

namespace {

constexpr std::uint64_t kSeeds = 100;  // If neither --seeds nor --for is given.

Result<void> read_seeds(const Flags& flags, Campaign::Options& campaign) {
  if (const auto text = flags.get("for")) {
    const auto lasts = parse_duration(*text);
    if (!lasts || *lasts == 0) {
      return invalid_value("--for", *text, "a duration such as 30s or 10m");
    }
    campaign.lasts = nanoseconds(*lasts);
    campaign.last_seed = kSeedMax;
  }
  const auto text = flags.get("seeds");
  if (!text) return {};
  const auto seeds = parse_seeds(*text);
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
  std::vector<std::string> names;
  for (const FaultKind& kind : fault_kinds()) {
    if (text == "all") kinds.push_back(kind.kind);
    names.emplace_back(kind.name);
  }
  if (text == "all") return kinds;
  for (std::size_t at = 0; at <= text.size();) {
    const std::size_t end = std::min(text.find(',', at), text.size());
    const std::string name = text.substr(at, end - at);
    const FaultKind* const kind = find_fault_kind(name);
    if (kind == nullptr) {
      const std::string near(closest(name, names));
      return refuse("--faults: unknown kind '" + name + "'; " +
                    (near.empty() ? "expected all, none, or some of " + comma_list(names)
                                  : "did you mean '" + near + "'?"));
    }
    kinds.push_back(kind->kind);
    at = end + 1;
  }
  return kinds;
}

}  // namespace

Result<CheckPlan> plan_check(const Flags& flags) {
  CheckPlan plan{.scenario_path = flags.argument(),
                 .overrides = flags.all("set"),
                 .faults = flags.get("faults").value_or("all"),
                 .out = flags.get("out").value_or("."),
                 .history = flags.get("history"),
                 .require_coverage = flags.has("require-coverage"),
                 .json = flags.has("json")};
  Campaign::Options& campaign = plan.campaign;
  campaign.last_seed = kSeeds;
  campaign.fail_fast = flags.has("fail-fast");
  TRY(read_seeds(flags, campaign));
  if (plan.history && campaign.first_seed != campaign.last_seed) {
    return refuse("--history: needs a single seed; add --seeds N");
  }
  const auto jobs = jobs_of(flags);
  TRY(jobs);
  campaign.jobs = *jobs;
  auto kinds = read_kinds(plan.faults);
  TRY(kinds);
  campaign.request.kinds = std::move(*kinds);

  std::vector<std::string> warnings;
  auto scenario = read_scenario(plan.scenario_path, plan.overrides, &warnings);
  TRY(scenario);
  for (const std::string& warning : warnings) complain("warning: " + warning);
  if (!scenario->duration) {
    return refuse(plan.scenario_path +
                  ":1:1: missing duration; `check` needs one, as faults are healed at its end");
  }
  TRY(process_modules().check_policy(scenario->policy.allocator));
  campaign.request.scenario = std::move(*scenario);
  TRY(check_folder("--out", plan.out));
  if (!plan.history) return plan;
  TRY(check_file("--history", *plan.history));
  return plan;
}

}  // namespace meseta::cli
