#include "api/status_executor.hpp"

#include <utility>

#include "mesos/v1/mesos.pb.h"

namespace meseta::api {

StatusUpdate with_executor(StatusUpdate status, const TaskInfo& task) {
  // A command has no executor before it is on its agent. An error is about another task of this id.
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
