// The dependency graph is the order among all services and jobs of a state, from whichever files.
//
//                      +--> left ---+
//     fetch (@daily) --+            +--> join        left, right and join follow fetch
//                      +--> right --+
//
// A job without a schedule *follows* a job in its `depends_on` that has one, or follows one. When a
// run of that job is due, all that follow it wait again. So each runs once, after all before it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "engine/base/result.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Refuses a cycle of `depends_on` and of State::used_by(), in target and stable versions.
[[nodiscard]] Result<void> check_no_cycle(const State& state);

// The names of the jobs that follow another once the stack is up.
[[nodiscard]] std::set<std::string> followers_with(const State& state, const Stack& stack);
// The jobs that follow this one, directly or not.
[[nodiscard]] std::vector<Service*> followers_of(State& state, const Service& job);
// The first of them that runs or is about to, or null.
[[nodiscard]] const Service* busy_among(const State& state, const std::vector<Service*>& followers);

}  // namespace meseta::services
