// supervision() reads the checks and the time limit of a task.
#pragma once

#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"
#include "engine/event/supervision.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

// The kind of a check. Refuses a check without the fields of its kind; errors begin with the field,
// such as `http: missing`. Old clients set no `type` in a health check: it follows from the fields.
[[nodiscard]] Result<CheckKind> kind_of(const mesos::v1::CheckInfo& check);
[[nodiscard]] Result<CheckKind> kind_of(const mesos::v1::HealthCheck& check);

// Null if the task has none of them. The master refuses negative times.
[[nodiscard]] Result<Ref<Supervision>> supervision(const mesos::v1::TaskInfo& task);

void write(const CheckResult& result, mesos::v1::CheckStatusInfo& wire);

}  // namespace meseta::api
