// These functions parse the short texts in which Slurm writes resources and devices.
//
// A function returns nullopt if its text is invalid.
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
  SnapshotAmounts amounts;
  std::int64_t nodes = 0;
  std::vector<std::string> gpu_models;
  // The name of a resource that is missing from `amounts`, or is there without its type. It is
  // empty if there is none.
  std::string other;

  // Adds `times` copies of each device in `each` that this object lacks, and the GPU model. This is
  // needed because Slurm includes devices in a job's total only if its accounting tracks them.
  void complete_gpus(const SlurmResources& each, std::int64_t times);
};
// Parses texts such as `gpu:a100:4(S:0-1)`, `gres/gpu:2` and
// `cpu=8,mem=16G,node=2,gres/gpu=4,gres/gpu:a100=4`.
[[nodiscard]] std::optional<SlurmResources> slurm_resources(std::string_view text);

}  // namespace meseta::planning
