// fit_registration() limits the size of an agent's registration, so that it fits into one frame
// whatever the agent runs.
//
// The master limits the size of task and executor descriptions when it launches them. This file
// limits everything else that frameworks and executors can make large. A master can work without
// that extra data.
#pragma once

#include <cstddef>

#include "engine/event/registration_messages.hpp"

namespace meseta {

inline constexpr std::size_t kRegistrationExtraBytesMax = 32U << 20U;

// Removes optional data from `message`, so that what remains of that data takes at most
// `bytes_max`. In order of preference, it keeps the descriptions of frameworks, the details of the
// tasks' latest statuses, and the most recently completed tasks.
void fit_registration(RegisterAgent& message, std::size_t bytes_max = kRegistrationExtraBytesMax);

}  // namespace meseta
