// Payload priorities are how priorities and away limits pass through encodings that lack them.
//
// Agents and registries of earlier releases keep the payload of a task or a framework as it is.
#pragma once

#include <vector>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta::api {

// For a priority that the task has from its shape, so that its framework has not written it.
void keep_priority_in_payload(Ref<TaskInfo>& task);

// Invalid values, which only an earlier master can have let through, count as absent.
void restore_priorities(RegisterAgent& message);
void restore_priorities(std::vector<Record>& registry);

}  // namespace meseta::api
