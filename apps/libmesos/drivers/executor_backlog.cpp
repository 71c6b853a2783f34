#include "libmesos/drivers/executor_backlog.hpp"

#include <algorithm>
#include <boost/uuid/random_generator.hpp>
#include <chrono>
#include <iterator>
#include <utility>

#include "engine/base/try.hpp"
#include "engine/event/task_state.hpp"

namespace meseta::libmesos {

namespace {

// Returns the memory that `call` takes in the backlog: its serialized size, plus an estimate for
// the overhead of the protobuf objects.
std::size_t backlog_bytes(const mesos::v1::executor::Call& call) {
  return call.ByteSizeLong() + 1'024;
}

auto update_with(const std::string& uuid) {
  return [&uuid](const auto& call) { return call.update().status().uuid() == uuid; };
}

}  // namespace

bool ends_task(const mesos::v1::TaskStatus& status) {
  // The engine's TaskState has the same numeric values as the protobuf enum.
  return is_terminal(static_cast<TaskState>(status.state()));
}

ExecutorBacklog::ExecutorBacklog(const ExecutorEnvironment& environment)
    : agent_(environment.agent) {
  call_template_.mutable_framework_id()->set_value(environment.framework);
  call_template_.mutable_executor_id()->set_value(environment.executor);
}

// Keeps only the required fields of the task, because the agent reads only the id, and a task's
// data can be large.
void ExecutorBacklog::add_task(const mesos::v1::TaskInfo& task) {
  mesos::v1::TaskInfo& brief = tasks_[task.task_id().value()];
  brief.set_name("");
  *brief.mutable_task_id() = task.task_id();
  brief.mutable_agent_id()->set_value(agent_);
}

Result<std::string> ExecutorBacklog::add_update(mesos::v1::TaskStatus status) {
  if (status.state() == mesos::v1::TASK_STAGING)
    return refuse("An executor cannot report TASK_STAGING; use TASK_STARTING");
  const boost::uuids::uuid random = boost::uuids::random_generator()();
  std::string uuid(random.begin(), random.end());
  const std::chrono::duration<double> now = std::chrono::system_clock::now().time_since_epoch();
  status.set_uuid(uuid);
  status.set_timestamp(now.count());
  status.set_source(mesos::v1::TaskStatus::SOURCE_EXECUTOR);
  status.mutable_agent_id()->set_value(agent_);
  *status.mutable_executor_id() = call_template_.executor_id();
  Call call = call_template_;
  call.set_type(Call::UPDATE);
  *call.mutable_update()->mutable_status() = std::move(status);
  TRY(add(std::move(call)));
  return uuid;
}

Result<void> ExecutorBacklog::add_message(const std::string& data) {
  Call call = call_template_;
  call.set_type(Call::MESSAGE);
  call.mutable_message()->set_data(data);
  return add(std::move(call));
}

Result<void> ExecutorBacklog::add(Call call) {
  const std::size_t size = backlog_bytes(call);
  if (size > kCallBytesMax) return refuse("An update or a message is larger than 60 MiB");
  if (bytes_ + size > kBytesMax)
    return refuse("256 MiB of updates and messages are waiting for the agent");
  bytes_ += size;
  unsent_.push_back(std::move(call));
  return {};
}

// Also removes the earlier updates of the same task. The agent has skipped those updates, and
// resending them would return the task to an older state.
void ExecutorBacklog::acknowledge(const std::string& uuid) {
  const auto found = std::find_if(sent_.begin(), sent_.end(), update_with(uuid));
  if (found == sent_.end()) return;
  const std::string task = found->update().status().task_id().value();
  tasks_.erase(task);
  const auto end = std::next(found);
  const auto settle = [&](const Call& call) {
    if (call.update().status().task_id().value() != task) return false;
    bytes_ -= backlog_bytes(call);
    return true;
  };
  sent_.erase(std::remove_if(sent_.begin(), end, settle), end);
}

std::string ExecutorBacklog::subscribe_call() {
  Call call = call_template_;
  call.set_type(Call::SUBSCRIBE);
  Call::Subscribe& lists = *call.mutable_subscribe();
  for (const auto& [id, task] : tasks_) *lists.add_unacknowledged_tasks() = task;
  std::size_t size = call.ByteSizeLong();
  auto next = sent_.begin();
  for (; next != sent_.end(); ++next) {
    size += backlog_bytes(*next);
    if (size > kCallBytesMax) break;
    *lists.add_unacknowledged_updates() = next->update();
  }
  unsent_.insert(unsent_.begin(), std::move_iterator(next), std::move_iterator(sent_.end()));
  sent_.erase(next, sent_.end());
  return call.SerializeAsString();
}

std::vector<std::string> ExecutorBacklog::take_unsent() {
  std::vector<std::string> calls;
  for (Call& call : unsent_) {
    calls.push_back(call.SerializeAsString());
    if (call.has_update()) {
      sent_.push_back(std::move(call));
    } else {
      bytes_ -= backlog_bytes(call);
    }
  }
  unsent_.clear();
  return calls;
}

bool ExecutorBacklog::has(const std::string& uuid) const {
  return std::any_of(sent_.rbegin(), sent_.rend(), update_with(uuid)) ||
         std::any_of(unsent_.begin(), unsent_.end(), update_with(uuid));
}

}  // namespace meseta::libmesos
