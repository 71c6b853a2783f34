#include "api/status_executor.hpp"

#include <utility>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

StatusUpdate with_executor(StatusUpdate status, const TaskInfo& task) {
  // Leave two kinds of updates from the master unchanged. A command task has no executor before it
  // reaches its agent, and TASK_ERROR refers to a different task with the same id.
  if (status.source == StatusSource::Master &&
      (!task.executor || status.state == TaskState::Error)) {
    return status;
  }
  StatusDetails details = status.details ? *status.details : StatusDetails();
  mesos::v1::TaskStatus known;
  static_cast<void>(known.ParsePartialFromString(details.known.str()));
  if (!known.executor_id().value().empty()) return status;
  known.mutable_executor_id()->set_value((task.executor ? task.executor->name : task.name).str());
  details.known = Text(known.SerializePartialAsString());
  status.details = make_ref(std::move(details));
  return status;
}

}  // namespace meseta::api
