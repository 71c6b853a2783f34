// Slurm features are the expression of a job's `--constraint`, as conditions on attributes.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "placement/condition.hpp"

namespace meseta::planning {

struct SlurmFeatures {
  std::vector<placement::Selector> any_of;  // Not empty.
  bool of_whole_job =
      false;  // It has brackets or counts, which ask more than `any_of` of several nodes.
};

// Reads `a&b`, `(a|b)&c`, `[a|b]` and `[a*1&b*2]`. No value for other texts, and for more than 64
// alternatives.
[[nodiscard]] std::optional<SlurmFeatures> slurm_features(std::string_view text);

// The alternatives that meet one of `a` and one of `b`.
[[nodiscard]] std::vector<placement::Selector> both_alternatives(
    const std::vector<placement::Selector>& a, const std::vector<placement::Selector>& b);

}  // namespace meseta::planning
