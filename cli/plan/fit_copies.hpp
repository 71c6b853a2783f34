// CopiesAnswer is how many more tasks of a shape fit, now and after the loss of a failure domain.
#pragma once

#include <cstdint>
#include <functional>

#include "cli/plan/answer.hpp"
#include "cli/plan/wanted_task.hpp"
#include "planning/questions/cluster_state.hpp"

namespace meseta::cli::planning {

using namespace meseta::planning;

struct CopiesAnswer {
  Answer answer;
  std::function<void(JsonWriter&)> write;  // Adds its keys, with `state`.
};

// `prepare` can change each state before the count.
[[nodiscard]] Result<CopiesAnswer> count_copies(
    const Question& question, const Flags& flags, const WantedTask& task,
    const std::function<void(ClusterState&)>& prepare = {});

}  // namespace meseta::cli::planning
