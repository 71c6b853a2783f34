#include "planning/check/explain.hpp"

#include <string>
#include <utility>

#include "planning/check/reproduction.hpp"
#include "planning/check/shrink.hpp"
#include "text/output_file.hpp"

namespace meseta::planning {

namespace {

constexpr Duration kShrinkTimeMax = seconds(60);
// The maximum number of failures whose scenario is shrunk. Further failures are reported with the
// original scenario.
constexpr std::size_t kShrunkMax = 3;

Verdict::Failure unshrunk_failure(const CheckPlan& plan, const Trial& trial) {
  return {.seed = trial.seed,
          .what = trial.failures.front(),
          .again = check_command_for(plan.scenario_path, scenario_flags(plan),
                                     std::to_string(trial.seed)),
          .last_events = trial.last_events};
}

// Shrinks the scenario of the failed trial, writes it to a file, and returns a description of the
// failure. If either step fails, the description refers to the original scenario.
Verdict::Failure explain(const CheckPlan& plan, const Trial& trial, const Warn& warn) {
  Verdict::Failure failure = unshrunk_failure(plan, trial);
  const auto shrunk = shrink({.path = plan.scenario_path,
                              .overrides = plan.overrides,
                              .kinds = plan.campaign.request.kinds,
                              .trial = trial},
                             kShrinkTimeMax);
  // Some failures, such as differing digests, cannot be shrunk. They are reported with their seed
  // only.
  if (!shrunk) return failure;
  const std::string path = plan.out + "/" + plan.campaign.request.scenario.name + "-" +
                           std::to_string(trial.seed) + ".yaml";
  const std::string repeat = check_command_for(path, " --faults none", std::to_string(trial.seed));
  auto kept = make_folder(plan.out);
  if (kept) {
    std::string text =
        as_comment("Fails: " + shrunk->trial.failures.front() + "\n\n    " + repeat) + shrunk->yaml;
    if (!shrunk->trial.last_events.empty()) {
      text +=
          "\n# The last events before the failure:\n#\n" + as_comment(shrunk->trial.last_events);
    }
    kept = write_file(path, text);
  }
  if (!kept) {
    warn(kept.error().message);
    return failure;
  }
  failure.again = repeat;
  failure.what = shrunk->trial.failures.front();
  failure.scenario = path;
  failure.last_events = shrunk->trial.last_events;
  failure.tried = shrunk->tried;
  return failure;
}

// Describes a crash that occurs only when the seeds from `crash.seed` to `last` all run in one
// process.
Verdict::Failure multi_seed_crash(const CheckPlan& plan, const Trial& crash, std::uint64_t last) {
  const std::string seeds = std::to_string(crash.seed) + ".." + std::to_string(last);
  return {
      .seed = crash.seed,
      .what = "fails only if seeds " + seeds + " all run in one process: " + crash.failures.front(),
      .again = check_command_for(plan.scenario_path, scenario_flags(plan), seeds),
      .last_events = crash.last_events};
}

}  // namespace

std::vector<Verdict::Failure> explain_failures(const CheckPlan& plan, const Campaign& campaign,
                                               const Warn& warn) {
  std::vector<Verdict::Failure> failures;
  for (const auto& [seed, trial] : campaign.failed()) {
    const bool shrinks = !plan.campaign.fail_fast && failures.size() < kShrunkMax;
    failures.push_back(shrinks ? explain(plan, trial, warn) : unshrunk_failure(plan, trial));
  }
  for (const auto& [last, crash] : campaign.crashes()) {
    failures.push_back(multi_seed_crash(plan, crash, last));
  }
  return failures;
}

}  // namespace meseta::planning
