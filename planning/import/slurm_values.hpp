// Slurm values are the short texts in which Slurm writes hosts, devices, sizes and times.
//
// Functions that return no value have found an invalid text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "planning/import/cluster_snapshot.hpp"

namespace meseta::cli {

// The most hosts in one list, and the most jobs in one array.
inline constexpr std::size_t kSlurmListMax = 1'000'000;

// The parts between the commas that are not in brackets. None for `(null)`, `N/A` and the like.
[[nodiscard]] std::vector<std::string> slurm_items(std::string_view text);
// `n01`, `n02` and `n07` for `n[01-02,07]`.
[[nodiscard]] std::optional<std::vector<std::string>> slurm_hosts(std::string_view text);
// 51 for `1-99:2,200%5`.
[[nodiscard]] std::optional<std::uint32_t> slurm_array_size(std::string_view text);
// In thousandths. A number can end with `K`, `M`, `G`, `T` or `P`, and is in MiB without.
[[nodiscard]] std::optional<std::int64_t> slurm_memory(std::string_view text);
[[nodiscard]] std::optional<std::int64_t> slurm_count(std::string_view text);
// Of `1-02:03:04`, `2:03:04` or `3:04`. No value also for `UNLIMITED`.
[[nodiscard]] std::optional<std::int64_t> slurm_seconds(std::string_view text);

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

}  // namespace meseta::cli
