#include "cli/run/run.hpp"

#include "cli/flags/exit_status.hpp"
#include "cli/flags/module_flags.hpp"
#include "cli/run/run_flags.hpp"
#include "cli/run/run_scenario.hpp"
#include "planning/run/backend.hpp"

namespace meseta::cli {

namespace {

int run(const Flags& flags) {
  auto plan = plan_run(flags);
  if (!plan) return bad_input(plan.error().message);
  const bool all_checks = flags.has("all-checks");
  if (all_checks && plan->backend->name != "sim") {
    return bad_input("--all-checks: only a simulation can be checked; remove --backend");
  }
  if (all_checks && plan->scenario.detail != Scenario::Detail::Full) {
    return bad_input("--all-checks: the scenario's detail is 'placement'; add --set detail=full");
  }
  if (all_checks) plan->again += " --all-checks";
  return run_scenario(*plan, {.screen = terminal(), .all_checks = all_checks});
}

}  // namespace

Command run_command() {
  static const CommandLine kLine = with_authorizer_flag(
      {.command = "run",
       .argument = "SCENARIO",
       .summary = "Run a scenario and report the results.",
       .about = "The exit status is 0 if all goals were met, 1 if a goal was missed or the run was "
                "interrupted, 2 for invalid input, and 3 if an invariant was violated.",
       .flags = {
           {.name = "backend",
            .value = "sim|linux",
            .help = "How to run the scenario: sim simulates it, linux runs real tasks on this "
                    "machine.",
            .standard = "sim"},
           {.name = "skip-unsupported",
            .help = "Leave out what the backend does not support, such as faults with linux, and "
                    "report it."},
           {.name = "seed",
            .value = "N",
            .help = "Seed for all random choices.",
            .standard = "the scenario's"},
           {.name = "set",
            .value = "PATH=VALUE",
            .help = "Override a value in the scenario, such as cluster.rack-a.count=20.",
            .repeatable = true},
           {.name = "out",
            .value = "DIR",
            .help = "Folder for the results, such as report.html, summary.json, summary.txt, "
                    "jobs.csv, timeseries.csv, waits.csv and, for runs with fewer than 5 million "
                    "events, history.bin.",
            .standard = "none"},
           {.name = "trace",
            .value = "FILE",
            .help = "Write tasks, counters and faults to this file, as JSON for Perfetto.",
            .standard = "none"},
           {.name = "report-points",
            .value = "N",
            .help = "Maximum number of points per line in report.html and in the trace.",
            .range = std::to_string(planning::kReportPointsMin) + " to " +
                     std::to_string(planning::kReportPointsMax),
            .standard = std::to_string(planning::kReportPoints)},
           {.name = "json", .help = "Print the results as one JSON object."},
           {.name = "history",
            .value = "FILE",
            .help = "Write all events to this file, for `meseta replay`.",
            .standard = "none"},
           {.name = "all-checks",
            .help = "Check all invariants that `meseta check` does, and require that the master, "
                    "agents and frameworks agree at the end."},
           {.name = "chart", .help = "Draw the chart even if the output is not a terminal."},
       }});
  return {Purpose::Simulate, &kLine, run};
}

}  // namespace meseta::cli
