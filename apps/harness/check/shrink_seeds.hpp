// shrink_seeds() turns failed seeds into scenario files that reproduce the failure with as few
// faults as possible.
#pragma once

#include "harness/check/seed_results.hpp"

namespace meseta::harness {

// Shrinks one failed seed for each of up to three broken rules, in parallel, and writes the shrunk
// scenarios as new files into the plan's output folder. If a signal or an error stops the search
// early, `results` has the best scenarios found until then.
[[nodiscard]] Result<void> shrink_seeds(const ExternalPlan& plan, SeedResults& results,
                                        planning::Progress& progress);

}  // namespace meseta::harness
