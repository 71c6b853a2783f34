// These functions parse Slurm's notations for host lists, job arrays, memory sizes and durations.
//
// A function that returns an optional returns nullopt if the text is invalid.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace meseta {

// The maximum number of hosts in one host list, and of jobs in one job array.
inline constexpr std::size_t kSlurmListMax = 1'000'000;

// Splits `text` at the commas that are not inside brackets or parentheses. Empty items and the
// placeholders `(null)` and `N/A` are omitted.
[[nodiscard]] std::vector<std::string> slurm_items(std::string_view text);
// Expands a host list. For example, `n[01-02,07]` becomes `n01`, `n02` and `n07`.
[[nodiscard]] std::optional<std::vector<std::string>> slurm_hosts(std::string_view text);
// Returns the number of jobs in a job array, for example 51 for `1-99:2,200%5`.
[[nodiscard]] std::optional<std::uint32_t> slurm_array_size(std::string_view text);
// Parses a memory size, and returns it in thousandths of a MiB. The number can end with `K`, `M`,
// `G`, `T` or `P`. A number without a unit is in MiB.
[[nodiscard]] std::optional<std::int64_t> slurm_memory(std::string_view text);
[[nodiscard]] std::optional<std::int64_t> slurm_count(std::string_view text);
// Parses a duration such as `1-02:03:04`, `2:03:04` or `3:04` into seconds. Returns nullopt for an
// invalid text and for `UNLIMITED`.
[[nodiscard]] std::optional<std::int64_t> slurm_seconds(std::string_view text);

}  // namespace meseta
