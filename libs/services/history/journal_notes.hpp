// The notes are how the policy and the changes of users write the Journal of a service.
#pragma once

#include <string>

#include "engine/event/messages.hpp"
#include "services/reconcile/end_cause.hpp"
#include "services/state.hpp"

namespace meseta::services {

// A repetition of one of the latest events only counts.
void note_event(Service& service, ServiceEvent event);
void note_launch(Service& service, const Instance& instance);
// The instance has ended unasked.
void note_end(Service& service, const Instance& ended, const EndCause& cause, bool failed,
              Time wall);
// After each step of a service: whether its update or run has come to an end.
void note_outcome_event(Service& service, Time wall);
// With the missed runs among its events.
[[nodiscard]] Journal shown_journal(const Service& service);

}  // namespace meseta::services
