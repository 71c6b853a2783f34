// This file reads and writes priorities and away limits in API messages. Each of these fields can
// also be given as a label, for frameworks that use the unmodified Mesos messages. For example, the
// label `meseta.priority` means the same as the field `priority`.
#pragma once

#include <optional>

#include "engine/base/result.hpp"
#include "engine/event/task_info.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

// Returns the framework's priority from its field or label, or std::nullopt if it has none. An
// error message begins with the invalid field or label.
[[nodiscard]] Result<std::optional<Priority>> priority_of(const mesos::v1::FrameworkInfo& from);
// Reads the priority and the away limit of `from`, and overwrites `to.priority` and `to.away` with
// them.
[[nodiscard]] Result<void> read_priorities(const mesos::v1::TaskInfo& from, TaskInfo& to);

void write_priorities(const TaskInfo& from, mesos::v1::TaskInfo& to);

}  // namespace meseta::api
