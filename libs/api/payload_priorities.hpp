// This file carries priorities and away limits through older encodings that have no fields for
// them. An away limit restricts how many tasks of a group may be preempted at a time.
//
// The values travel in the payload of the task or framework, which the agents and registries of
// earlier releases keep unchanged.
#pragma once

#include <vector>

#include "engine/event/records.hpp"
#include "engine/event/registration_messages.hpp"

namespace meseta::api {

// Writes the task's priority into its payload. This is needed if the priority comes from a demand's
// shape, because the framework then has not put it into the TaskInfo.
void keep_priority_in_payload(Ref<TaskInfo>& task);

// Both overloads restore priorities and away limits from the payloads. Invalid values, which only
// an earlier master can have accepted, are treated as absent.
void restore_priorities(RegisterAgent& message);
void restore_priorities(std::vector<Record>& registry);

}  // namespace meseta::api
