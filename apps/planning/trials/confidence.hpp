// confidence.hpp says how certain a result of a few seeds is. All intervals have a confidence of
// 95 %.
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
  std::optional<Interval> interval;  // By Student's t. None for a single value.
};

// There must be a value.
MeanOfSeeds mean_of_seeds(std::span<const double> values);

// The probability of success, by Clopper and Pearson. There must be a trial.
Interval chance_of_success(std::uint64_t successes, std::uint64_t trials);

}  // namespace meseta::planning
