// fit_costs() makes a profile of the samples of a calibration.
//
// The cost of a step at one size is the lower quartile of its samples, as other work on a computer
// only adds time. A cost grows with the cluster if it is at least 1.5 times as high at the largest
// size as at the smallest: then it is the line of least squares. Else it is the mean over the
// sizes. Noise and caches make smaller differences, and a line through those would give far too
// much for clusters of 100,000 agents.
//
// The cost of an item is the difference between long and short messages. The messages that a step
// makes the master send have costs of their own, which are subtracted. No cost is negative.
#pragma once

#include "model/reader/cost_profile.hpp"
#include "planning/calibrate/cost_samples.hpp"

namespace meseta::planning {

// Each step needs a sample. Costs are rounded to 10 ns.
[[nodiscard]] CostProfile fit_costs(const CostSamples& samples);

}  // namespace meseta::planning
