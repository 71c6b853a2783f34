// A keeper is a process that supervises one trial, and makes sure that the trial leaves no process
// or file behind.
//
//     run_trials() --> keeper --> the cluster, see run_trial_phases() --> the command --> ...
//
// 1. The keeper has its own session and process name, so a signal that is meant for
//    `meseta check` does not kill it.
// 2. The keeper and the cluster process each kill all their descendants when their parent or their
//    child ends.
// 3. The keeper holds the master's port until all processes have ended, so a command never reaches
//    the cluster of another trial.
#pragma once

#include "harness/trials/trial_board.hpp"

namespace meseta::harness {

// Forks a keeper for the trial and returns its pid. The keeper writes the outcome to `board` and
// exits with status 0. Sending it SIGTERM stops the trial early. The caller must have blocked
// SIGTERM.
[[nodiscard]] Result<int> start_keeper(const FrameworkTrialOptions& options,
                                       const FrameworkTrial& trial, TrialBoard& board);

}  // namespace meseta::harness
