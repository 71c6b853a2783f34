// A likely answer is one for a recorded cluster of Kubernetes: it says what kube-scheduler does
// with each of some seeds, and then what the best packing could do.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "planning/answers/state_source.hpp"
#include "planning/moves/kube_scheduler.hpp"

namespace meseta::planning {

// Nothing for other states.
[[nodiscard]] std::optional<SchedulerSeeds> scheduler_seeds(const StateSource& source);

// Adds the method to the certainty.
void describe_scheduler(const Scenario& scenario, std::uint64_t seeds, Answer& answer,
                        bool with_ranges = false);

// `with 3 of 100 seeds`
[[nodiscard]] std::string with_some_seeds(std::uint64_t some, std::uint64_t all);

}  // namespace meseta::planning
