// prefetch() loads into the CPU cache the agent's data that the most frequent events will access.
#pragma once

#include "engine/agent/state.hpp"

namespace meseta::agent {

// Implements Component::prefetch() for an agent: loads the data that `event` will need into the CPU
// cache. Each `step` can follow pointers that the previous step loaded.
void prefetch(const State& a, const Event& event, int step);

}  // namespace meseta::agent
