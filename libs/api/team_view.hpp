// The team view is what a team may see of other teams' tasks, frameworks and reservations.
//
// Each function copies only the fields on an allowlist: names, states, amounts and task labels. A
// new field therefore stays hidden until it is added to a list. A hidden payload field that was set
// remains set, to an empty string or 0, so that clients still find its key.
#pragma once

#include "engine/event/info.hpp"

namespace meseta::api {

[[nodiscard]] TaskInfo task_for_other_teams(const TaskInfo& task);
[[nodiscard]] FrameworkInfo framework_for_other_teams(const FrameworkInfo& framework);
[[nodiscard]] StatusUpdate update_for_other_teams(const StatusUpdate& status);
// Returns `known`, a serialized partial TaskStatus (see StatusDetails::known), with the fields that
// other teams may not see emptied.
[[nodiscard]] Text status_for_other_teams(const Text& known);
[[nodiscard]] Resource resource_for_other_teams(const Resource& resource);

}  // namespace meseta::api
