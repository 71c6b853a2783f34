// A keeper is the process that sees to it that nothing is left of one trial.
//
//     run_trials() --> keeper --> the cluster, see play_trial() --> the command --> ...
//
// 1. It has a session and a name of its own, so what kills `meseta check` misses it.
// 2. The keeper and the cluster each end all below them when the process above or below ends.
// 3. It holds the port until nothing is left, so a command never reaches the cluster of another.
#pragma once

#include "harness/trials/trial_board.hpp"

namespace meseta::harness {

// Returns its id. It reports on the board and exits with 0. SIGTERM, which the caller must have
// blocked, ends the trial early.
[[nodiscard]] Result<int> start_keeper(const TrialTerms& terms, const FrameworkTrial& trial,
                                       TrialBoard& board);

}  // namespace meseta::harness
