// Replicas are the instances of a service that can run on any agent. Their slots have no identity,
// so the most valuable instances fill them.
#pragma once

#include <cstdint>

#include "services/reconcile/assignment.hpp"

namespace meseta::services {

// `may_move` is true if instances leave agents on inverse offers.
[[nodiscard]] Assignments assign_replicas(Service& service, bool may_move);

// Returns how many instances the canary lacks, or how many the rest of the service lacks.
[[nodiscard]] std::int64_t missing_of(const Service& service, bool canary);
// Chooses whether the canary or the stable version is launched next. Returns when the choice ends.
[[nodiscard]] Time choose_version(Service& service, Time now);

}  // namespace meseta::services
