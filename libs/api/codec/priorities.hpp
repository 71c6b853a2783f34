// Priorities and away limits on the wire. Each field has a label with the same meaning, for
// frameworks that have only the messages of Mesos: `priority` is also `meseta.priority`.
#pragma once

#include <optional>

#include "engine/base/result.hpp"
#include "engine/event/task_info.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

// Errors begin with the field or the label.
[[nodiscard]] Result<std::optional<Priority>> priority_of(const mesos::v1::FrameworkInfo& from);
// Replaces `priority` and `away`.
[[nodiscard]] Result<void> read_priorities(const mesos::v1::TaskInfo& from, TaskInfo& to);

void write_priorities(const TaskInfo& from, mesos::v1::TaskInfo& to);

}  // namespace meseta::api
