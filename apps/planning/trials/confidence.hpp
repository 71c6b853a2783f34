// This file computes confidence intervals, which say how certain a result from a few seeds is. All
// intervals have a confidence level of 95 %.
#pragma once

#include <cstdint>
#include <optional>
#include <span>

namespace meseta::planning {

struct Interval {
  double low = 0;
  double high = 0;
};

struct MeanOfSeeds {
  double mean = 0;
  // The confidence interval of the mean, from Student's t-distribution. There is no interval for a
  // single value.
  std::optional<Interval> interval;
};

// Returns the mean of `values` with its confidence interval. `values` must not be empty.
MeanOfSeeds mean_of_seeds(std::span<const double> values);

// Returns the Clopper-Pearson confidence interval for the probability of success. `trials` must be
// at least 1.
Interval chance_of_success(std::uint64_t successes, std::uint64_t trials);

}  // namespace meseta::planning
