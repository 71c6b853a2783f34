// A prefetch is a small task that pulls a new image to an agent before the old instance on that
// agent is stopped.
//
//     old runs --> `web.8.pull` runs `true` in the new image --> old stops --> new starts
//
// So the service is not down during the pull, and does not go down at all if the new image does not
// exist. If the agent has no free capacity for the task within kPrefetchOfferWait, the prefetch is
// skipped.
#pragma once

#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

inline constexpr Duration kPrefetchOfferWait = seconds(10);

// Returns true if the instance must keep running until its agent has pulled the images of the
// version `next`. It starts that prefetch if necessary.
[[nodiscard]] bool awaits_images(Service& service, const Instance& instance, const Version& next,
                                 Time now);

// Forgets the service's prefetches that no instance is waiting for, unless their task may still be
// running.
void forget_prefetches(Service& service);

// Returns a small task that makes an agent pull `image`, which is one of the images of the task
// `whole`.
[[nodiscard]] TaskSpec prefetch_task(const TaskSpec& whole, const std::string& image);

// Returns true if a prefetch task that ended in this way shows that the agent has the image.
[[nodiscard]] bool has_pulled(TaskState state, const EndCause& cause);

}  // namespace meseta::services
