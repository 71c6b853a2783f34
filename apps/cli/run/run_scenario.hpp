// run_scenario: runs a scenario, prints the results and writes the files.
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
  Checker* checker = nullptr;  // In addition to the checkers of every run.
  std::uint64_t out_history_events_max = planning::kOutHistoryEventsMax;
  planning::RunRecorder* recorder =
      nullptr;              // For the backend: run_scenario() sets it if the plan needs one.
  bool hints = true;        // Whether a long simulation names faster settings.
  bool all_checks = false;  // See Simulation::Options.
};

// Returns the exit status.
int run_scenario(const planning::RunPlan& plan, const RunOptions& options);

// Runs the scenario with the backend `sim`.
Result<planning::RunOutcome> simulate(const planning::RunPlan& plan, const RunOptions& options,
                                      planning::RunHistories& histories,
                                      planning::Progress& progress);

// After a run. An error if it was stopped because one of its files could not be written.
[[nodiscard]] Result<void> finish_histories(planning::RunHistories& histories,
                                            const RunOptions& options,
                                            const Dispatcher& dispatcher);

// The exit status for these results.
int status_of(const Summary& summary);

}  // namespace meseta::cli
