// run_scenario() runs a scenario, prints the results and writes the result files.
#pragma once

#include "backends/sim/checkers/checker.hpp"
#include "cli/run/run_flags.hpp"
#include "model/results/summary.hpp"
#include "planning/run/progress.hpp"
#include "planning/run/run_histories.hpp"
#include "planning/run/run_outcome.hpp"
#include "planning/run/run_plan.hpp"
#include "text/terminal.hpp"

namespace meseta::cli {

struct RunOptions {
  Terminal screen;
  // An optional checker that runs in addition to the standard checkers.
  Checker* checker = nullptr;
  std::uint64_t out_history_events_max = planning::kOutHistoryEventsMax;
  // The recorder that the backend must use. run_scenario() sets it if the plan has --out or
  // --trace.
  planning::RunRecorder* recorder = nullptr;
  bool hints = true;  // If true, a long simulation suggests settings that would make it faster.
  // If true, all invariants of `meseta check` are checked. See Simulation::Options.
  bool all_checks = false;
};

// Runs the scenario, prints the results, writes the files that the plan asks for, and returns the
// exit status.
int run_scenario(const planning::RunPlan& plan, const RunOptions& options);

// Runs the scenario with the backend `sim`.
Result<planning::RunOutcome> simulate(const planning::RunPlan& plan, const RunOptions& options,
                                      planning::RunHistories& histories,
                                      planning::Progress& progress);

// Completes the history files after a run. Returns an error if the run was stopped because one of
// its output files could not be written.
[[nodiscard]] Result<void> finish_histories(planning::RunHistories& histories,
                                            const RunOptions& options,
                                            const Dispatcher& dispatcher);

// Returns the exit status for these results: Violated, Missed or Met.
int status_of(const Summary& summary);

}  // namespace meseta::cli
