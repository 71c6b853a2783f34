// fit_costs() turns the samples of a calibration into a cost profile.
//
// The cost of a step at one cluster size is the lower quartile of its samples, because other work
// on the computer can only add time. A cost is taken to grow with the cluster if it is at least 1.5
// times as high at the largest size as at the smallest. Such a cost is fitted with a least-squares
// line, and any other cost is the mean over all sizes. Noise and caches cause smaller differences,
// and a line fitted to such a difference would greatly overestimate the cost for clusters of
// 100,000 agents.
//
// The cost of one item in a message is derived from the difference between long and short messages.
// The messages that the master sends in response to a step have their own costs, which are
// subtracted. No cost is negative.
#pragma once

#include "model/reader/cost_profile.hpp"
#include "planning/calibrate/cost_samples.hpp"

namespace meseta::planning {

// Returns the fitted profile, with costs rounded to 10 ns. `samples` must have at least one sample
// for each CostStep.
[[nodiscard]] CostProfile fit_costs(const CostSamples& samples);

}  // namespace meseta::planning
