// task_info() and read_operations() read what a framework launches and reserves. write() writes
// updates.
#pragma once

#include <vector>

#include "api/codec/resources.hpp"
#include "api/task_defaults.hpp"
#include "engine/base/result.hpp"
#include "engine/event/operation.hpp"

namespace meseta::api {

// Fields that the engine uses are translated. The whole description is the payload.
[[nodiscard]] Result<Ref<TaskInfo>> task_info(const mesos::v1::TaskInfo& task,
                                              const TaskDefaults& defaults);

// An invalid task or operation does not affect the others. An invalid task has no resources, and
// its payload is the reason: the master refuses it as it refuses other invalid tasks. The call is
// refused only if the type of an operation is unknown.
struct ReadOperations {
  std::vector<Operation> valid;
  std::vector<OperationStatus> refused;  // The others. Without an id, the message has the type.
};
[[nodiscard]] Result<ReadOperations> read_operations(
    const Repeated<mesos::v1::Offer::Operation>& wire, const TaskDefaults& defaults);
[[nodiscard]] Result<Operation::Content> read_operation(const mesos::v1::Offer::Operation& from);

void write(const StatusUpdate& status, mesos::v1::TaskStatus& wire);
void write(const OperationStatus& status, const ResourceForm& form,
           mesos::v1::OperationStatus& wire);

}  // namespace meseta::api
