// The size of a registration is bounded, so that it fits into one frame whatever an agent runs.
//
// The master limits the descriptions of an agent's tasks and executors when it launches them. All
// else that frameworks and executors can make large is limited here. A master can do without it.
#pragma once

#include <cstddef>

#include "engine/event/registration_messages.hpp"

namespace meseta {

inline constexpr std::size_t kRegistrationExtraBytesMax = 32U << 20U;

// Keeps, in this order and as far as `bytes_max` allows: the descriptions of frameworks, the
// details of the latest statuses, and the latest completed tasks.
void fit_registration(RegisterAgent& message, std::size_t bytes_max = kRegistrationExtraBytesMax);

}  // namespace meseta
