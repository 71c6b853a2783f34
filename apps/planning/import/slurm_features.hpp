// slurm_features() converts the expression in a Slurm job's `--constraint` to conditions on agent
// attributes.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "placement/condition.hpp"

namespace meseta::planning {

struct SlurmFeatures {
  // The alternatives, of which a node must match one. There is at least one.
  std::vector<placement::Selector> any_of;
  // True if the expression has brackets or counts. These constrain the job's nodes as a group,
  // which `any_of` cannot express.
  bool of_whole_job = false;
};

// Parses expressions such as `a&b`, `(a|b)&c`, `[a|b]` and `[a*1&b*2]`. Returns nullopt if the text
// is invalid or has more than 64 alternatives.
[[nodiscard]] std::optional<SlurmFeatures> slurm_features(std::string_view text);

// Returns the conjunction of two lists of alternatives: each result combines one alternative from
// `a` with one from `b`.
[[nodiscard]] std::vector<placement::Selector> conjunction_of(
    const std::vector<placement::Selector>& a, const std::vector<placement::Selector>& b);

}  // namespace meseta::planning
