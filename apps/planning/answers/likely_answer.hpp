// This file has helpers for answers about an imported Kubernetes cluster. Such a "likely" answer
// says what the simulated kube-scheduler does with several seeds, and then what the best packing
// could achieve.
#pragma once

#include <cstdint>
#include <optional>
#include <string>

#include "planning/answers/state_source.hpp"
#include "planning/moves/kube_scheduler.hpp"

namespace meseta::planning {

// Returns the seeds for the simulated kube-scheduler, or nullopt if `source` is not the recorded
// state of a Kubernetes cluster.
[[nodiscard]] std::optional<SchedulerSeeds> scheduler_seeds(const StateSource& source);

// Appends to `answer.certainty` that the tasks were placed as kube-scheduler places them, and with
// how many seeds.
void describe_scheduler(const Scenario& scenario, std::uint64_t seeds, Answer& answer,
                        bool with_ranges = false);

// Returns a phrase such as `with 3 of 100 seeds`.
[[nodiscard]] std::string with_some_seeds(std::uint64_t some, std::uint64_t all);

}  // namespace meseta::planning
