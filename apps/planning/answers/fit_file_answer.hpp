// This file declares the answer of `meseta plan fit --file`, which says whether the given workloads
// fit into the cluster and, if they do not, what is missing.
#pragma once

#include <optional>

#include "planning/answers/answer.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/manifests/manifests.hpp"
#include "planning/questions/failure_domains.hpp"

namespace meseta::planning {

// Returns true if the files hold a single workload that does not run on every agent. All tasks are
// then identical, and the answer also counts how many copies of the task fit.
[[nodiscard]] bool has_one_shape(const Manifests& files);

struct FitFileOptions {
  // The failure domains to use when counting how many copies of the task fit. This has a value if
  // has_one_shape() is true.
  std::optional<FailureDomains> domains;
  // If true, the number of copies that fit is part of the answer's first line. If false, it is
  // printed as a note.
  bool count_in_sentence = false;
};

[[nodiscard]] Result<RenderedAnswer> answer_fit_of_files(const Question& question,
                                                         StateSource source,
                                                         const Manifests& wanted,
                                                         const FitFileOptions& options);

}  // namespace meseta::planning
