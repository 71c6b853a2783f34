// Patience is the time by which a Bench of real processes may be later than its bounds, as other
// work on the machine delays it. Such a Bench has
//   Duration patience();
// A simulated one has not, and keeps its bounds exactly.
#pragma once

#include "engine/ports/clock.hpp"

namespace meseta::contracts {

// Runs the bench for `bound`, after which `happened()` should hold. If that comes late, the bench
// runs for `bound` once more, so that there is time for what must not follow.
template <class Bench, class Happened>
void run_past(Bench& bench, Duration bound, const Happened& happened) {
  bench.run_for(bound);
  if constexpr (requires { bench.patience(); }) {
    if (happened()) return;
    const Time deadline = bench.clock().now() + bench.patience();
    while (!happened() && bench.clock().now() < deadline) bench.run_for(milliseconds(10));
    bench.run_for(bound);
  }
}

}  // namespace meseta::contracts
