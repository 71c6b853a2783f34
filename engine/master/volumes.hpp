// The functions in this file find the offers and tasks that use a shared persistent volume.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/master/state.hpp"

namespace meseta::master {

// Returns how many times `resources` contains the shared volume.
[[nodiscard]] std::uint64_t uses_of(const Resource& volume, const Resources& resources);

[[nodiscard]] std::vector<OfferTable::Number> offers_of(State& m, Slot agent,
                                                        const Resource& volume);

// Returns true if any task uses the shared volume on this agent. `offered` is how many times the
// volume occurs in offers that are currently being accepted.
[[nodiscard]] bool tasks_use(State& m, Slot agent, const Resource& volume, std::uint64_t offered);

}  // namespace meseta::master
