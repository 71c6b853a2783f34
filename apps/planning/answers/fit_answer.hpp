// This file declares the answer of `meseta plan fit`, which says how many more copies of a task fit
// into the cluster, both now and after the loss of a failure domain.
#pragma once

#include <functional>

#include "planning/answers/answer.hpp"
#include "planning/answers/state_source.hpp"
#include "planning/answers/wanted_task.hpp"
#include "planning/questions/failure_domains.hpp"

namespace meseta::planning {

[[nodiscard]] Result<RenderedAnswer> answer_fit(const Question& question, const StateSource& source,
                                                const WantedTask& task,
                                                const FailureDomains& domains);

// The answer of `meseta plan fit` before it is rendered, so that another answer can include it.
struct CopiesAnswer {
  Answer answer;
  // Adds the keys of this answer, including `state`, to the JSON object that is currently open.
  std::function<void(JsonWriter&)> write;
};

// Counts how many copies of `task` fit. If `prepare` is given, it is called to modify each cluster
// state before the count. `domains` must outlive the result.
[[nodiscard]] Result<CopiesAnswer> count_copies(
    StateSource source, const WantedTask& task, const FailureDomains& domains,
    const std::function<void(ClusterState&)>& prepare = {});

}  // namespace meseta::planning
