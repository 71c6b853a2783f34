// check_pinned_jobs() compares the agents that traces name with the cluster of the scenario.
//
// A job becomes an ordinary waiting job, with a warning, if it cannot begin the run on its agent.
// Jobs get the room of an agent in the order of their traces. Reservations and quotas are not
// considered.
#pragma once

#include <algorithm>

#include "scenarios/place.hpp"
#include "scenarios/scenario.hpp"

namespace meseta {

void check_pinned_jobs(Scenario& scenario, Findings& findings);

// Whether a job of a trace names an agent. Inline, as builds without the reader need it.
[[nodiscard]] inline bool has_pinned_jobs(const Scenario& scenario) {
  return std::any_of(scenario.traces.begin(), scenario.traces.end(), [](const TraceSpec& trace) {
    return std::any_of(trace.jobs.begin(), trace.jobs.end(),
                       [](const TraceJob& job) { return !job.agent.empty(); });
  });
}

}  // namespace meseta
