// The dependency graph orders all services and jobs of a state, even if they come from different
// files.
//
//                      +--> left ---+
//     fetch (@daily) --+            +--> join        left, right and join follow fetch
//                      +--> right --+
//
// A job without a schedule *follows* a job in its `depends_on` if that job has a schedule or is
// itself a follower. When a run of the scheduled job is due, all of its followers return to the
// stage Waiting. So each follower runs once, after all the jobs that it depends on.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Returns an error if the dependencies form a cycle. The dependencies are `depends_on`, and the
// services that State::services_used_by() returns for the target and stable versions.
[[nodiscard]] Result<void> check_no_cycle(const State& state);

// Returns the names of the jobs that will follow a scheduled job once `stack` has been deployed.
[[nodiscard]] std::set<std::string> followers_with(const State& state, const Stack& stack);
// Returns the jobs that run after each run of `job` because they depend on it, directly or
// indirectly.
[[nodiscard]] std::vector<Service*> followers_of(State& state, const Service& job);
// Returns the first of `followers` that is running or is about to run, or null.
[[nodiscard]] const Service* busy_among(const State& state, const std::vector<Service*>& followers);

}  // namespace meseta::services
