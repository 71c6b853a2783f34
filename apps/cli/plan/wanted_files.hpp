// Wanted files are the workloads of `--file`, for `plan fit` and `plan buy`.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/manifests/manifests.hpp"

namespace meseta::cli {

// `--file` and `--namespace`.
[[nodiscard]] std::vector<Flag> wanted_file_flags();
// Without `--file` there are no workloads.
[[nodiscard]] Result<planning::Manifests> read_wanted_files(const Flags& flags,
                                                            const Scenario& scenario);

}  // namespace meseta::cli
