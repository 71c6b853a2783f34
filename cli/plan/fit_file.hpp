// fit_file.hpp is `meseta plan fit --file`: do these workloads fit, and if not, what is missing?
#pragma once

#include <vector>

#include "cli/plan/question_flags.hpp"
#include "planning/manifests/manifests.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

// `--file` and `--namespace`.
[[nodiscard]] std::vector<Flag> wanted_file_flags();
// Without `--file` there are no workloads.
[[nodiscard]] Result<Manifests> read_wanted_files(const Flags& flags, const Scenario& scenario);

// Returns the exit status.
[[nodiscard]] int answer_fit_of_files(const Question& question, const Flags& flags,
                                      const Manifests& files);

}  // namespace meseta::cli::planning
