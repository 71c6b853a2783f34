// Slurm values are the short texts in which Slurm writes resources and devices.
//
// Functions that return no value have found an invalid text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "model/traces/slurm_words.hpp"
#include "planning/import/cluster_snapshot.hpp"

namespace meseta::planning {

struct SlurmResources {
  SeenAmounts amounts;
  std::int64_t nodes = 0;
  std::vector<std::string> gpu_models;
  std::string other;  // The name of a resource that `amounts` lacks, or has without its type.

  // Takes so many times the devices of `each` that it lacks, and their model. Slurm lists them in
  // the sum of a job only if its accounting tracks them.
  void complete_gpus(const SlurmResources& each, std::int64_t times);
};
// Reads `gpu:a100:4(S:0-1)`, `gres/gpu:2` and `cpu=8,mem=16G,node=2,gres/gpu=4,gres/gpu:a100=4`.
[[nodiscard]] std::optional<SlurmResources> slurm_resources(std::string_view text);

}  // namespace meseta::planning
