// prefetch() loads into the CPU cache the master's data that the most frequent events will access.
#pragma once

#include "engine/master/state.hpp"

namespace meseta::master {

// Implements Component::prefetch() for a master: loads the data that `event` will need into the CPU
// cache. Each `step` can follow pointers that the previous step loaded.
void prefetch(const State& m, const Event& event, int step);

}  // namespace meseta::master
