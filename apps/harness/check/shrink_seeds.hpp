// shrink_seeds is the step from failed seeds to scenario files with the fewest faults.
#pragma once

#include "harness/check/seed_results.hpp"

namespace meseta::harness {

// Shrinks one seed for each of the first few rules, side by side, and writes new files into the
// plan's folder. If a signal or an error ends it early, `results` has what is known.
[[nodiscard]] Result<void> shrink_seeds(const ExternalPlan& plan, SeedResults& results,
                                        planning::Progress& progress);

}  // namespace meseta::harness
