#include "libmesos/drivers/scheduler_driver.hpp"

#include <utility>

#include "libmesos/drivers/scheduler_session.hpp"

namespace meseta::libmesos {

namespace {

using SchedulerCall = mesos::v1::scheduler::Call;

// Builds a scheduler call from the serialized arguments of a driver method. If an argument cannot
// be parsed, submit() fails the driver.
class CallDraft {
 public:
  explicit CallDraft(SchedulerCall::Type type) { call_->set_type(type); }

  SchedulerCall* operator->() { return call_; }

  void read(const std::string& bytes, google::protobuf::MessageLite* to) {
    if (!to->ParsePartialFromString(bytes))
      error_ = "An argument is not a valid " + to->GetTypeName();
  }
  template <class Message>
  void read(const SchedulerDriver::List& list, google::protobuf::RepeatedPtrField<Message>* to) {
    for (const std::string& bytes : list) read(bytes, to->Add());
  }
  // Parses the offer ids and the filters into `to`, which is the body of an ACCEPT or DECLINE call.
  template <class Answer>
  Answer& answer(const SchedulerDriver::List& offer_ids, const std::string& filters, Answer* to) {
    read(offer_ids, to->mutable_offer_ids());
    read(filters, to->mutable_filters());
    return *to;
  }

  DriverStatus submit(SchedulerSession& session) {
    return error_.empty() ? session.submit(*call_) : session.fail(error_);
  }

 private:
  google::protobuf::Arena arena_;
  SchedulerCall* call_ = google::protobuf::Arena::CreateMessage<SchedulerCall>(&arena_);
  std::string error_;
};

}  // namespace

SchedulerDriver::SchedulerDriver(Options options, std::shared_ptr<SchedulerListener> listener)
    : session_(std::make_shared<SchedulerSession>(std::move(options), listener)) {}

SchedulerDriver::~SchedulerDriver() { stop(true); }

DriverStatus SchedulerDriver::start() { return session_->start(); }

DriverStatus SchedulerDriver::stop(bool failover) { return session_->stop(failover); }

DriverStatus SchedulerDriver::abort() { return session_->abort(); }

DriverStatus SchedulerDriver::join() { return session_->join(); }

DriverStatus SchedulerDriver::request_resources(const List& requests) {
  CallDraft call(SchedulerCall::REQUEST);
  call.read(requests, call->mutable_request()->mutable_requests());
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::launch_tasks(const List& offer_ids, const List& tasks,
                                           const std::string& filters) {
  CallDraft call(tasks.empty() ? SchedulerCall::DECLINE : SchedulerCall::ACCEPT);
  if (tasks.empty()) {
    call.answer(offer_ids, filters, call->mutable_decline());
  } else {
    auto& launch = *call.answer(offer_ids, filters, call->mutable_accept()).add_operations();
    launch.set_type(mesos::v1::Offer::Operation::LAUNCH);
    call.read(tasks, launch.mutable_launch()->mutable_task_infos());
  }
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::accept_offers(const List& offer_ids, const List& operations,
                                            const std::string& filters) {
  CallDraft call(SchedulerCall::ACCEPT);
  auto& accept = call.answer(offer_ids, filters, call->mutable_accept());
  call.read(operations, accept.mutable_operations());
  for (const auto& operation : accept.operations()) {
    if (!operation.has_id()) continue;
    return session_->fail(
        "acceptOffers: expected operations without an id, as a driver cannot report their status");
  }
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::decline_offer(const std::string& offer_id,
                                            const std::string& filters) {
  return launch_tasks({offer_id}, {}, filters);
}

DriverStatus SchedulerDriver::kill_task(const std::string& task_id) {
  CallDraft call(SchedulerCall::KILL);
  call.read(task_id, call->mutable_kill()->mutable_task_id());
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::revive_offers(const std::optional<List>& roles) {
  if (roles && roles->empty()) return session_->status();
  CallDraft call(SchedulerCall::REVIVE);
  for (const std::string& role : roles.value_or(List())) call->mutable_revive()->add_roles(role);
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::suppress_offers(const std::optional<List>& roles) {
  if (roles && roles->empty()) return session_->status();
  CallDraft call(SchedulerCall::SUPPRESS);
  for (const std::string& role : roles.value_or(List())) call->mutable_suppress()->add_roles(role);
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::acknowledge_status_update(const std::string& task_status) {
  if (session_->options().implicit_acknowledgements) {
    return session_->fail(
        "acknowledgeStatusUpdate: not allowed, because the driver uses implicit acknowledgements");
  }
  mesos::v1::TaskStatus status;
  if (!status.ParsePartialFromString(task_status)) {
    return session_->fail("acknowledgeStatusUpdate: expected a TaskStatus");
  }
  SchedulerCall call = SchedulerSession::acknowledgement_of(status);
  return call.has_type() ? session_->submit(call) : session_->status();
}

DriverStatus SchedulerDriver::send_framework_message(const std::string& executor_id,
                                                     const std::string& agent_id,
                                                     const std::string& data) {
  CallDraft call(SchedulerCall::MESSAGE);
  call.read(executor_id, call->mutable_message()->mutable_executor_id());
  call.read(agent_id, call->mutable_message()->mutable_agent_id());
  call->mutable_message()->set_data(data);
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::reconcile_tasks(const List& task_statuses) {
  CallDraft call(SchedulerCall::RECONCILE);
  auto& reconcile = *call->mutable_reconcile();
  mesos::v1::TaskStatus status;
  for (const std::string& bytes : task_statuses) {
    call.read(bytes, &status);
    auto& task = *reconcile.add_tasks();
    *task.mutable_task_id() = status.task_id();
    if (status.has_agent_id()) *task.mutable_agent_id() = status.agent_id();
  }
  return call.submit(*session_);
}

DriverStatus SchedulerDriver::update_framework(const std::string& framework,
                                               const List& suppressed_roles,
                                               const std::string& offer_constraints) {
  CallDraft call(SchedulerCall::UPDATE_FRAMEWORK);
  auto& update = *call->mutable_update_framework();
  call.read(framework, update.mutable_framework_info());
  for (const std::string& role : suppressed_roles) update.add_suppressed_roles(role);
  call.read(offer_constraints, update.mutable_offer_constraints());
  return call.submit(*session_);
}

}  // namespace meseta::libmesos
