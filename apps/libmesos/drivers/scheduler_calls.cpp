// This file has the part of SchedulerSession that handles calls. A call is sent, resent, dropped
// because no master is connected, or refused by the master.
#include <utility>

#include "libmesos/drivers/scheduler_session.hpp"
#include "libmesos/drivers/subscriber.hpp"

namespace meseta::libmesos {

namespace {

template <class Visit>
void for_each_launched(mesos::v1::scheduler::Call::Accept& accept, Visit visit) {
  using Operation = mesos::v1::Offer::Operation;
  for (Operation& operation : *accept.mutable_operations()) {
    if (operation.type() == Operation::LAUNCH && operation.has_launch()) {
      for (auto& task : *operation.mutable_launch()->mutable_task_infos()) visit(task);
    } else if (operation.type() == Operation::LAUNCH_GROUP && operation.has_launch_group()) {
      auto& group = *operation.mutable_launch_group()->mutable_task_group();
      for (auto& task : *group.mutable_tasks()) visit(task);
    }
  }
}

void fill_framework_id(const mesos::v1::FrameworkID& id,
                       mesos::v1::scheduler::Call::Accept& accept) {
  const auto fill = [&](auto& holder) {
    if (holder.has_executor() && !holder.executor().has_framework_id()) {
      *holder.mutable_executor()->mutable_framework_id() = id;
    }
  };
  for_each_launched(accept, fill);
  for (auto& operation : *accept.mutable_operations()) {
    if (operation.has_launch_group()) fill(*operation.mutable_launch_group());
  }
}

// Returns a DECLINE call for the offers in `accept`. The call uses the default filter, because
// otherwise the framework would get the same resources again and repeat its mistake at once.
SchedulerSession::Call decline_instead_of(const SchedulerSession::Call& accept) {
  SchedulerSession::Call decline;
  decline.set_type(SchedulerSession::Call::DECLINE);
  *decline.mutable_framework_id() = accept.framework_id();
  *decline.mutable_decline()->mutable_offer_ids() = accept.accept().offer_ids();
  return decline;
}

}  // namespace

SchedulerSession::Call SchedulerSession::acknowledgement_of(const TaskStatus& status) {
  Call call;
  if (status.uuid().empty() || !status.has_agent_id()) return call;
  call.set_type(Call::ACKNOWLEDGE);
  *call.mutable_acknowledge()->mutable_agent_id() = status.agent_id();
  *call.mutable_acknowledge()->mutable_task_id() = status.task_id();
  call.mutable_acknowledge()->set_uuid(status.uuid());
  return call;
}

DriverStatus SchedulerSession::submit(Call& call) {
  std::unique_lock lock(mutex_);
  if (const DriverStatus now = status(); now != DriverStatus::Running) return now;
  if (prepare(call) && !send(call)) drop_call(call);
  const auto stream = stream_;
  lock.unlock();
  if (stream) stream->wait_for_room();
  return DriverStatus::Running;
}

// Fills in missing fields of `call`, and applies the call to the session's state. Returns false if
// the call is invalid, after reporting the error.
bool SchedulerSession::prepare(Call& call) {
  Result<void> valid;
  switch (call.type()) {
    case Call::ACCEPT:
      fill_framework_id(settings_.info().id(), *call.mutable_accept());
      for (const auto& id : call.accept().offer_ids()) offers_.erase(id.value());
      break;
    case Call::DECLINE:
      for (const auto& id : call.decline().offer_ids()) offers_.erase(id.value());
      break;
    case Call::SUPPRESS:
    case Call::REVIVE:
      valid = settings_.suppress(call);
      if (!valid) warn(Call::Type_Name(call.type()) + " was refused: " + valid.error().message);
      break;
    case Call::UPDATE_FRAMEWORK:
      valid = settings_.update(*call.mutable_update_framework());
      if (!valid) fail(valid.error().message);
      break;
    default:
      break;
  }
  return valid.has_value();
}

bool SchedulerSession::send(Call& call) {
  *call.mutable_framework_id() = settings_.info().id();
  return connected_ && stream_->send(call.SerializePartialAsString());
}

// Handles a call that could not be delivered to a master. Logs a warning for ACCEPT, KILL, MESSAGE
// and RECONCILE, and reports the tasks of an ACCEPT as dropped or lost. Other calls need no
// handling, because the next subscription restores their effect.
void SchedulerSession::drop_call(Call& call) {
  const Call::Type type = call.type();
  if (type != Call::ACCEPT && type != Call::KILL && type != Call::MESSAGE &&
      type != Call::RECONCILE)
    return;
  warn(Call::Type_Name(type) + " was dropped: no master is connected");
  if (type != Call::ACCEPT) return;
  TaskStatus status;
  const bool aware = settings_.has(mesos::v1::FrameworkInfo::Capability::PARTITION_AWARE);
  status.set_state(aware ? mesos::v1::TASK_DROPPED : mesos::v1::TASK_LOST);
  status.set_reason(TaskStatus::REASON_MASTER_DISCONNECTED);
  status.set_message("Master disconnected");
  end_tasks(call, std::move(status));
}

void SchedulerSession::end_tasks(Call& call, TaskStatus status) {
  const std::chrono::duration<double> now = std::chrono::system_clock::now().time_since_epoch();
  status.set_source(TaskStatus::SOURCE_MASTER);
  status.set_timestamp(now.count());
  for_each_launched(*call.mutable_accept(), [&](const mesos::v1::TaskInfo& task) {
    status.mutable_task_id()->set_value(task.task_id().value());
    status.mutable_agent_id()->set_value(task.agent_id().value());
    notify_update(status);
  });
}

// Returns the calls to send in place of a call that may not have reached the master. Most calls are
// resent, but a MESSAGE is dropped. An ACCEPT is replaced by DECLINE and RECONCILE, because a
// second ACCEPT would report tasks as lost that the first one has launched. After the DECLINE, the
// first ACCEPT cannot launch anything, and RECONCILE shows whether it already did.
std::vector<std::string> SchedulerSession::substitutes_for(const std::string& bytes) {
  Call call;
  if (!call.ParsePartialFromString(bytes)) return {};
  if (call.type() != Call::ACCEPT && call.type() != Call::MESSAGE) return {bytes};
  const std::lock_guard lock(mutex_);
  warn(Call::Type_Name(call.type()) + " may not have reached the master");
  std::vector<std::string> substitutes;
  if (call.accept().offer_ids().empty()) return substitutes;
  substitutes.push_back(decline_instead_of(call).SerializePartialAsString());
  Call reconcile;
  reconcile.set_type(Call::RECONCILE);
  *reconcile.mutable_framework_id() = call.framework_id();
  for_each_launched(*call.mutable_accept(), [&](const mesos::v1::TaskInfo& task) {
    auto& asked = *reconcile.mutable_reconcile()->add_tasks();
    *asked.mutable_task_id() = task.task_id();
    *asked.mutable_agent_id() = task.agent_id();
  });
  if (reconcile.has_reconcile()) substitutes.push_back(reconcile.SerializePartialAsString());
  return substitutes;
}

// Handles an error response to the call in `bytes`, and returns true if the call itself caused the
// error. For a refused ACCEPT, declines the offers and reports the tasks as TASK_ERROR. A v0
// framework does not see responses, so it would otherwise wait for its tasks and keep the offers
// forever.
bool SchedulerSession::on_refusal(const std::string& bytes, const HttpResponse& answer) {
  Call call;
  if (!blames_call(answer) || !call.ParsePartialFromString(bytes)) return false;
  const std::string why = reason_in(answer);
  const std::lock_guard lock(mutex_);
  warn(Call::Type_Name(call.type()) + " was refused: " + why);
  if (call.type() == Call::UPDATE_FRAMEWORK) fail(why);
  if (call.type() != Call::ACCEPT) return true;
  Call decline = decline_instead_of(call);
  if (!call.accept().offer_ids().empty()) send(decline);
  TaskStatus status;
  status.set_state(mesos::v1::TASK_ERROR);
  status.set_reason(TaskStatus::REASON_TASK_INVALID);
  status.set_message(why);
  end_tasks(call, std::move(status));
  return true;
}

}  // namespace meseta::libmesos
