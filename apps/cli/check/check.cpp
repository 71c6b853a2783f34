#include "cli/check/check.hpp"

#include <csignal>
#include <utility>

#include "cli/check/external_flags.hpp"
#include "cli/check/junit_file.hpp"
#include "cli/check/plan.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "planning/check/explain.hpp"
#include "planning/check/reproduction.hpp"
#include "planning/check/verdict.hpp"
#include "planning/run/progress.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

namespace {

int (*external_check)(const Flags& flags) = nullptr;

int status_of_verdict(const planning::Verdict& verdict, const planning::CheckPlan& plan) {
  if (!verdict.failures.empty()) return Violated;
  if (plan.require_coverage && !verdict.covered()) return Uncovered;
  return verdict.untested.empty() ? Met : BadInput;
}

int check_simulation(const Flags& flags) {
  const planning::Stopwatch since;
  auto plan = plan_check(flags);
  if (!plan) return bad_input(plan.error().message);
  // Ignore SIGPIPE, because the crash of a worker process is a test result and must not end this
  // process.
  std::signal(SIGPIPE, SIG_IGN);

  const Terminal screen = terminal();
  planning::Progress progress(screen.err, screen.width);
  plan->campaign.progress = [&progress](const planning::Campaign& so_far) {
    if (!progress.due()) return;
    progress.show({.simulated = so_far.simulated(), .events = so_far.events()});
  };
  planning::Campaign campaign(plan->campaign);
  const auto ran = campaign.run();
  progress.clear();
  // If the runs were aborted by an error, the failures that were found until then are still
  // reported.
  if (!ran) {
    complain(ran.error().message);
    if (campaign.failed().empty() && campaign.crashes().empty()) return BadInput;
  }
  planning::Verdict verdict = planning::verdict_on(campaign, plan->campaign.request);
  verdict.failures = planning::explain_failures(*plan, campaign, complain);
  if (verdict.failures.empty() && !verdict.untested.empty()) complain(verdict.untested);
  int status = status_of_verdict(verdict, *plan);
  const auto kept = plan->history ? planning::record_history(*plan) : Result<void>();
  if (!kept) complain(kept.error().message);
  if (!kept && status == Met) status = BadInput;
  if (plan->junit) {
    planning::JUnitSuite suite = planning::campaign_junit(*plan, campaign, verdict, ran);
    suite.took = since.elapsed();
    status = write_junit(*plan->junit, suite, status);
  }
  verdict.lists_probes = plan->require_coverage;
  return print_out(plan->json ? planning::verdict_json(verdict) : planning::verdict_text(verdict),
                   status);
}

int check(const Flags& flags) {
  if (!flags.command().empty()) {
    if (external_check != nullptr) return external_check(flags);
    return bad_input(
        "`check -- COMMAND` needs the Linux backend, which this program lacks; use the full "
        "`meseta`");
  }
  for (const Flag& flag : external_flags()) {
    if (flags.has(flag.name))
      return bad_input("--" + flag.name +
                       ": applies only to an external framework; add `-- COMMAND`");
  }
  return check_simulation(flags);
}

CommandLine with_external_flags(CommandLine line) {
  line.may_take_command = true;
  for (Flag& flag : external_flags()) line.flags.push_back(std::move(flag));
  return line;
}

}  // namespace

void set_external_check(int (*run)(const Flags& flags)) { external_check = run; }

Command check_command() {
  static const CommandLine kLine = with_external_flags(with_authorizer_flag(
      {.command = "check",
       .argument = "SCENARIO",
       .summary = "Run a scenario under random faults, with many seeds.",
       .about =
           "Each seed injects different faults, which are healed at the end of the scenario's "
           "duration. Then, within a time limit, there must be a leader, all views of the cluster "
           "must agree, and no task may be left waiting. Goals for running, active and pending "
           "tasks must be met at that point; other goals are only listed. Each seed runs at least "
           "twice, and must give the same results. Failing scenarios are shrunk.\n\n"
           "COMMAND is a framework to test, in any language. It is started once for each seed, "
           "with the address of a simulated cluster in place of {master} and in MESOS_MASTER, and "
           "its own folder in place of {folder} and in MESETA_FOLDER. {port} is a free port. "
           "Faults also affect its connection. The framework fails if it does not know the state "
           "of its tasks at the end. If it fails a run without faults, the seeds do not count.\n\n"
           "The exit status is 0 if no seed failed, 2 for invalid input or a seed without a "
           "verdict, 3 if a seed failed, and 4 if --require-coverage found a gap in coverage.",
       .flags = {
           {.name = "seeds",
            .value = "A..B",
            .help = "Range of seeds to run, or a single seed.",
            .standard = "1..100, or 1..50 with a command; unlimited with --for"},
           {.name = "for",
            .value = std::string(kDuration),
            .help = "How long to keep starting new seeds.",
            .standard = "until the last seed"},
           {.name = "jobs",
            .value = "N",
            .help = "Number of parallel runs.",
            .range = "1 to 1024",
            .standard = "the number of processors, or up to 64 with a command"},
           {.name = "faults",
            .value = "KIND,...",
            .help = "Kinds of random faults to add to the scenario's own faults, or `all` or "
                    "`none`. With a command, `all` selects only a subset of the kinds.",
            .standard = "all"},
           {.name = "set",
            .value = "PATH=VALUE",
            .help = "Override a value in the scenario, such as cluster.rack-a.count=20.",
            .repeatable = true},
           {.name = "out",
            .value = "DIR",
            .help = "Folder for shrunk scenarios, which reproduce a failure.",
            .standard = "the current folder"},
           {.name = "history",
            .value = "FILE",
            .help = "Write all events to this file, for `meseta replay`. Requires a single seed, "
                    "and cannot be used with a command.",
            .standard = "none"},
           {.name = "fail-fast", .help = "Stop at the first failure, and do not shrink it."},
           {.name = "require-coverage",
            .help = "Exit with status 4 if a kind of fault never occurred, or a probe in the code "
                    "was never reached."},
           {.name = "json", .help = "Print the results as one JSON object."},
           {.name = "junit",
            .value = "FILE",
            .help = "Write the results to this file as JUnit XML.",
            .standard = "none"},
       }}));
  return {Purpose::Simulate, &kLine, check};
}

}  // namespace meseta::cli
