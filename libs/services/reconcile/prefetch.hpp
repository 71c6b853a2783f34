// A prefetch is a small task that brings an image to an agent before an instance stops for it.
//
//     old runs --> `web.8.pull` runs `true` in the new image --> old stops --> new starts
//
// So the service is not down during the pull, nor at all if there is no such image. An agent that
// has no room for the task within kPrefetchRoomWait goes without it.
#pragma once

#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline constexpr Duration kPrefetchRoomWait = seconds(10);

// Whether the instance must wait before it stops for one of `next`. It begins the prefetch.
[[nodiscard]] bool awaits_images(Service& service, const Instance& instance, const Version& next,
                                 Time now);

// Forgets those that no instance waits for, unless their task may run.
void forget_prefetches(Service& service);

// The task that pulls one of the version's images.
[[nodiscard]] TaskSpec prefetch_task(const TaskSpec& whole, const std::string& image);

// Whether this end of such a task shows that the agent has the image.
[[nodiscard]] bool has_pulled(TaskState state, const EndCause& cause);

}  // namespace meseta::services
