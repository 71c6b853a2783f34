// The answer of `meseta plan fit --file` is whether these workloads fit, and if not, what is
// missing.
#pragma once

#include <optional>

#include "planning/answers/answer.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/manifests/manifests.hpp"
#include "planning/questions/failure_domains.hpp"

namespace meseta::planning {

// Whether all tasks of the files are copies of one. Then the answer also counts how many fit.
[[nodiscard]] bool has_one_shape(const Manifests& files);

struct FitFileOptions {
  std::optional<FailureDomains> domains;  // For that count. Present if has_one_shape().
  bool count_in_sentence = false;         // If not, the count is a note.
};

[[nodiscard]] Result<RenderedAnswer> answer_fit_of_files(const Question& question,
                                                         StateSource source,
                                                         const Manifests& wanted,
                                                         const FitFileOptions& options);

}  // namespace meseta::planning
