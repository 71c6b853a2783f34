// supervision() reads the checks and the time limit of a task.
#pragma once

#include "engine/base/ref.hpp"
#include "engine/base/result.hpp"
#include "engine/event/supervision.hpp"
#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

// Returns the kind of a check. Fails if the fields for that kind are missing, with an error that
// begins with the field, such as `http: missing`. Old clients do not set `type` in a health check,
// so the kind is then inferred from the fields that are present.
[[nodiscard]] Result<CheckKind> kind_of(const mesos::v1::CheckInfo& check);
[[nodiscard]] Result<CheckKind> kind_of(const mesos::v1::HealthCheck& check);

// Returns the task's health check, status check and time limit, or null if it has none of them.
// Negative times are passed on, and the master refuses them.
[[nodiscard]] Result<Ref<Supervision>> supervision(const mesos::v1::TaskInfo& task);

void write(const CheckResult& result, mesos::v1::CheckStatusInfo& wire);

}  // namespace meseta::api
