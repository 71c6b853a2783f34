#include "cli/check/check.hpp"

#include <csignal>
#include <utility>

#include "cli/check/explain.hpp"
#include "cli/check/verdict.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "engine/base/try.hpp"
#include "planning/run/progress.hpp"
#include "text/output_file.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

Result<void> record(const CheckPlan& plan) {
  auto worker = Worker::start();
  TRY(worker);
  TrialRequest request = plan.campaign.request;
  request.recorded = true;
  (*worker)->ask(request, {{.seed = plan.campaign.first_seed, .known = {}}});
  const Trial trial = std::move((*worker)->wait().front());
  if (trial.history.empty()) return refuse("--history: " + trial.failures.front());
  return write_file(*plan.history, trial.history);
}

int status_of_verdict(const Verdict& verdict, const CheckPlan& plan) {
  if (!verdict.failures.empty()) return Violated;
  return plan.require_coverage && !verdict.covered() ? Uncovered : Met;
}

int check(const Flags& flags) {
  auto plan = plan_check(flags);
  if (!plan) return bad_input(plan.error().message);
  std::signal(SIGPIPE, SIG_IGN);  // A worker that has crashed is a result, not an error.

  const Terminal screen = terminal();
  Progress progress(screen.err, screen.width);
  plan->campaign.progress = [&progress](const Campaign& so_far) {
    if (!progress.due()) return;
    progress.show({.simulated = so_far.simulated(), .events = so_far.events()});
  };
  Campaign campaign(plan->campaign);
  const auto ran = campaign.run();
  progress.clear();
  // The failures found so far are still reported.
  if (!ran) {
    complain(ran.error().message);
    if (campaign.failed().empty() && campaign.crashes().empty()) return BadInput;
  }
  Verdict verdict = verdict_on(campaign, plan->campaign.request);
  verdict.failures = explain_failures(*plan, campaign);
  int status = status_of_verdict(verdict, *plan);
  const auto kept = plan->history ? record(*plan) : Result<void>();
  if (!kept) complain(kept.error().message);
  if (!kept && status == Met) status = BadInput;
  return print_out(plan->json ? verdict_json(verdict) : verdict_text(verdict), status);
}

}  // namespace

Command check_command() {
  static const CommandLine kLine = with_authorizer_flag(
      {.command = "check",
       .argument = "SCENARIO",
       .summary = "Run a scenario under random faults, with many seeds.",
       .about =
           "Each seed draws other faults. At the end of the scenario's duration they are healed. "
           "Then, within some time, a master must lead, all views of the cluster must agree, and "
           "no task may wait. Each seed runs twice, and must give the same results. Failing "
           "scenarios are shrunk.\n\n"
           "The exit status is 0 if no seed failed, 2 for invalid input, 3 if a seed failed, and 4 "
           "if --require-coverage found that something did not occur.",
       .flags = {
           {.name = "seeds",
            .value = "A..B",
            .help = "Seeds to run, or a single one.",
            .standard = "1..100"},
           {.name = "for",
            .value = std::string(kDuration),
            .help = "Time for which to start new seeds.",
            .standard = "until the last seed"},
           {.name = "jobs",
            .value = "N",
            .help = "Number of runs at the same time.",
            .range = "1 to 1024",
            .standard = "the number of processors"},
           {.name = "faults",
            .value = "KIND,...",
            .help = "Kinds of random faults to add to those of the scenario, or all, or none.",
            .standard = "all"},
           {.name = "set",
            .value = "PATH=VALUE",
            .help = "Replace a value of the scenario, such as cluster.rack-a.count=20.",
            .repeatable = true},
           {.name = "out",
            .value = "DIR",
            .help = "Folder for shrunk scenarios, which repeat a failure.",
            .standard = "the current folder"},
           {.name = "history",
            .value = "FILE",
            .help = "Write all events to this file, for `meseta replay`. Needs a single seed.",
            .standard = "none"},
           {.name = "fail-fast", .help = "Stop at the first failure, and do not shrink it."},
           {.name = "require-coverage",
            .help = "Exit with status 4 if a kind of fault never occurred, or a probe in the code "
                    "was never reached."},
           {.name = "json", .help = "Print the results as one JSON object."},
       }});
  return {Purpose::Simulate, &kLine, check};
}

}  // namespace meseta::cli
