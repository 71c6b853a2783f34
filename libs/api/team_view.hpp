// The team view is what a team may see of the tasks, frameworks and reservations of others.
//
// Each function makes its result from a list of fields: names, states, amounts, and the labels of
// tasks. So a new field is hidden until it is added to a list. A hidden field of a payload that was
// set stays set, with an empty text or the number 0, so that readers find its key.
#pragma once

#include "engine/event/info.hpp"

namespace meseta::api {

[[nodiscard]] TaskInfo task_for_other_teams(const TaskInfo& task);
[[nodiscard]] FrameworkInfo framework_for_other_teams(const FrameworkInfo& framework);
[[nodiscard]] StatusUpdate update_for_other_teams(const StatusUpdate& status);
// `known` is a text like StatusDetails::known.
[[nodiscard]] Text status_for_other_teams(const Text& known);
[[nodiscard]] Resource resource_for_other_teams(const Resource& resource);

}  // namespace meseta::api
