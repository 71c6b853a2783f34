// These functions read the workloads that `--file` adds to the cluster in `plan fit` and `plan
// buy`.
#pragma once

#include <vector>

#include "cli/flags/flags.hpp"
#include "planning/manifests/manifests.hpp"

namespace meseta::cli {

// Returns the flags `--file` and `--namespace`.
[[nodiscard]] std::vector<Flag> wanted_file_flags();
// Reads the workloads from the files that `--file` names. The result is empty if the flag is not
// given.
[[nodiscard]] Result<planning::Manifests> read_wanted_files(const Flags& flags,
                                                            const Scenario& scenario);

}  // namespace meseta::cli
