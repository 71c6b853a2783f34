// Slurm words are the short texts in which Slurm writes hosts, arrays, sizes and times.
//
// Functions that return no value have found an invalid text.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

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

}  // namespace meseta
