// The answer of `meseta plan fit` is how many more tasks of a shape fit, now and after the loss of
// a failure domain.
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

// The same, as a part of another answer.
struct CopiesAnswer {
  Answer answer;
  std::function<void(JsonWriter&)> write;  // Adds its keys, with `state`.
};

// `prepare` can change each state before the count. `domains` must outlive the result.
[[nodiscard]] Result<CopiesAnswer> count_copies(
    StateSource source, const WantedTask& task, const FailureDomains& domains,
    const std::function<void(ClusterState&)>& prepare = {});

}  // namespace meseta::planning
