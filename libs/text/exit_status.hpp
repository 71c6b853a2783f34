// ExitStatus lists the exit codes of Meseta's commands.
#pragma once

namespace meseta {

enum ExitStatus : int {
  Met = 0,        // Success: all goals were met, and no invariant was violated.
  Missed = 1,     // A goal was missed, or two histories differ.
  BadInput = 2,   // Nothing was run, or the results could not be written.
  Violated = 3,   // An invariant was violated, or a replay gave another digest.
  Uncovered = 4,  // `check --require-coverage` found a gap.
};

}  // namespace meseta
