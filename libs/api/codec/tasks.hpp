// task_info() and read_operations() translate a framework's tasks and offer operations for the
// engine. write() translates status updates into protobuf.
#pragma once

#include <vector>

#include "api/codec/resources.hpp"
#include "api/task_defaults.hpp"
#include "engine/base/result.hpp"
#include "engine/event/operation.hpp"

namespace meseta::api {

// Validates a task and translates the fields that the engine uses. The whole serialized TaskInfo is
// kept as the payload.
[[nodiscard]] Result<Ref<TaskInfo>> task_info(const mesos::v1::TaskInfo& task,
                                              const TaskDefaults& defaults);

// The operations of an ACCEPT call. An invalid task or operation does not affect the other ones. An
// invalid task gets no resources and has the reason as its payload, and the master then refuses it
// like any other invalid task. The whole call is refused only if an operation has an unknown type.
struct ParsedOperations {
  std::vector<Operation> valid;
  // The statuses of the invalid operations. If an operation has no id, the status message names its
  // type.
  std::vector<OperationStatus> refused;
};
[[nodiscard]] Result<ParsedOperations> read_operations(
    const Repeated<mesos::v1::Offer::Operation>& wire, const TaskDefaults& defaults);
[[nodiscard]] Result<Operation::Content> read_operation(const mesos::v1::Offer::Operation& from);

void write(const StatusUpdate& status, mesos::v1::TaskStatus& wire);
void write(const OperationStatus& status, const ResourceForm& form,
           mesos::v1::OperationStatus& wire);

}  // namespace meseta::api
