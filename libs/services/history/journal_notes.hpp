// With these functions, the policy and the users' changes write to the Journal of a service.
#pragma once

#include <string>

#include "engine/event/messages.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

// Adds an event to the service's journal. If it repeats one of the latest events, that event's
// count is increased instead.
void note_event(Service& service, ServiceEvent event);
void note_launch(Service& service, const Instance& instance);
// Records in the journal that an instance has ended although the scheduler did not stop it.
void note_end(Service& service, const Instance& ended, const EndCause& cause, bool failed,
              Time wall);
// Records an event if the service's update or the job's run has just reached its outcome. Call it
// after each step for the service.
void note_outcome_event(Service& service, Time wall);
// Returns the service's journal as users see it, with the missed runs of a job added to the events.
[[nodiscard]] Journal shown_journal(const Service& service);

}  // namespace meseta::services
