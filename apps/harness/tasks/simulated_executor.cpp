#include "harness/tasks/simulated_executor.hpp"

#include <algorithm>
#include <utility>

#include "api/container_status.hpp"
#include "engine/agent/custom_executor.hpp"
#include "engine/event/kind.hpp"

namespace meseta::harness {

NodeId SimulatedExecutors::begin(const RunTask& run, std::uint32_t /*agent*/, Machines& /*host*/) {
  if (unused_.empty()) {
    auto fresh = std::make_unique<SimulatedExecutor>(loop_, externals_, rules_, unused_);
    unused_.push_back(fresh->node());
    all_.insert(unused_.back(), std::move(fresh));
  }
  const NodeId node = unused_.back();
  unused_.pop_back();
  all_[node]->begin(run.framework, run.task->executor->name);
  return node;
}

SimulatedExecutor::SimulatedExecutor(Loop& loop, const ExternalFrameworks& externals,
                                     const TaskRules& rules, std::vector<NodeId>& unused)
    : node_(loop.add(*this)), externals_(externals), rules_(rules), unused_(unused) {}

void SimulatedExecutor::begin(FrameworkId framework, const Text& name) {
  framework_ = framework;
  name_ = name;
  process_ = process_name(name);
}

void SimulatedExecutor::handle(const Event& event, Time now, Outbox& out) {
  if (event.session.valid() && event.session != session_) return;
  if (event.body.is<TaskEnded>() && event.as<TaskEnded>().task == process_) return forget_all(out);
  dispatch(event, {now, out});
  if (!tasks_.empty()) return;
  if (exiting_) return out.kill(framework_, process_, {});
  if (unacknowledged_.empty()) out.arm(Idle, 0, now + externals_.stretch(kIdleMax));
}

void SimulatedExecutor::dispatch(const Event& event, const Turn& turn) {
  switch (event.kind()) {
    case kind_of<SessionOpened>:
      return subscribe(event.as<SessionOpened>().session, turn.out);
    case kind_of<LaunchTasks>:
      for (const Ref<TaskInfo>& task : event.as<LaunchTasks>().tasks) launch(task, turn);
      return;
    case kind_of<KillTask>:
      return kill(event.as<KillTask>().task, turn);
    case kind_of<ShutdownExecutor>:
      exiting_ = true;
      for (const auto& [name, number] : numbers_) kill(name, turn);
      return;
    case kind_of<ExecutorAcknowledged>:
      return on_acknowledged(event.as<ExecutorAcknowledged>());
    case kind_of<TaskStarted>:
      return on_started(event.as<TaskStarted>(), turn);
    case kind_of<TaskChecked>:
      return on_checked(event.as<TaskChecked>(), turn);
    case kind_of<TaskEnded>:
      return on_ended(event.as<TaskEnded>(), turn);
    case kind_of<Alarm>:
      return on_alarm(event.as<Alarm>(), turn);
    default:
      // Framework messages are ignored. Only the framework knows what they mean, and an invented
      // answer could crash it.
      return;
  }
}

void SimulatedExecutor::subscribe(SessionId session, Outbox& out) {
  session_ = session;
  SubscribeExecutor message{.framework = framework_, .executor = name_};
  for (const auto& [name, number] : numbers_) message.tasks.push_back(name);
  for (const auto& [uuid, update] : unacknowledged_) message.updates.push_back(update);
  out.send(session_, std::move(message));
}

void SimulatedExecutor::launch(const Ref<TaskInfo>& info, const Turn& turn) {
  if (exiting_ || !numbers_.emplace(info->name, ++launches_).second) return;
  Task& task = tasks_[launches_] = {.info = info, .sends = rules_.sends_of(*info)};
  send(task, {.state = TaskState::Starting}, turn);
  turn.out.launch({.framework = framework_, .task = info});
}

void SimulatedExecutor::kill(const Text& name, const Turn& turn) {
  const auto number = numbers_.find(name);
  if (number == numbers_.end()) return;
  Task& task = tasks_.at(number->second);
  if (std::exchange(task.killed, true)) return;
  supervisor_.end(number->second, turn.out);
  send(task, {.state = TaskState::Killing}, turn);
  turn.out.kill(framework_, name, {});
}

void SimulatedExecutor::on_started(const TaskStarted& report, const Turn& turn) {
  const Number number = numbers_.at(report.task);
  Task& task = tasks_.at(number);
  if (task.killed) return;
  if (task.info->supervision) task.details = details_of(*task.info->supervision);
  send(task, {.state = TaskState::Running}, turn);
  supervisor_.begin(number, {.framework = framework_, .task = task.info}, turn.now, turn.out);
}

void SimulatedExecutor::on_checked(const TaskChecked& report, const Turn& turn) {
  const Number number = numbers_.at(report.task);
  const auto change = supervisor_.hear(number, report, turn.now, turn.out);
  if (!change) return;
  Task& task = tasks_.at(number);
  task.details = change->details;
  task.unhealthy = change->hopeless;
  send(task, {.state = TaskState::Running, .reason = change->reason}, turn);
  if (task.unhealthy) kill(report.task, turn);
}

void SimulatedExecutor::on_ended(const TaskEnded& report, const Turn& turn) {
  const Number number = numbers_.at(report.task);
  Task task = std::move(tasks_.at(number));
  numbers_.erase(report.task);
  tasks_.erase(number);
  supervisor_.end(number, turn.out);
  if (const Ref<Supervision>& supervision = task.info->supervision) {
    task.details = details_of(*supervision, task.unhealthy ? std::optional(false) : std::nullopt);
  }
  const bool overdue = task.overdue && report.state == TaskState::Killed;
  const bool explained = task.unhealthy || report.reason != StatusReason::None;
  send(task,
       {.state = overdue ? TaskState::Failed : report.state,
        .reason = overdue ? StatusReason::MaxCompletionTimeReached : report.reason,
        .message = explained ? report.message : Text()},
       turn);
  if (!task.info->group || report.state == TaskState::Finished) return;
  for (const auto& [executor_number, other] : tasks_) {
    if (other.info->group == task.info->group) kill(other.info->name, turn);
  }
}

void SimulatedExecutor::on_acknowledged(const ExecutorAcknowledged& message) {
  unacknowledged_.erase(message.said);
  const auto number = numbers_.find(message.task);
  if (number != numbers_.end()) supervisor_.acknowledged(number->second);
}

void SimulatedExecutor::on_alarm(const Alarm& alarm, const Turn& turn) {
  const auto number = static_cast<Number>(alarm.owner);
  if (alarm.kind == Idle) {
    exiting_ |= tasks_.empty() && unacknowledged_.empty();
  } else if (alarm.kind == Deadline) {
    Task& task = tasks_.at(number);
    task.overdue = true;
    kill(task.info->name, turn);
  } else {
    supervisor_.check(number, alarm.kind == Health ? CheckPurpose::Health : CheckPurpose::Status,
                      turn.out);
  }
}

void SimulatedExecutor::send(Task& task, ExecutorUpdate update, const Turn& turn) {
  StatusDetails details = task.details ? *task.details : StatusDetails();
  const auto sends = std::ranges::find(task.sends, update.state, &ExecutorSends::state);
  if (sends != task.sends.end()) {
    details.known = api::status_labels(sends->labels);
    details.data = Text(sends->data);
    if (update.message.empty()) update.message = Text(sends->message);
    if (const Text message(std::exchange(sends->framework_message, {})); !message.empty())
      turn.out.send(session_, MessageToFramework{.data = message});
  } else if (update.state == TaskState::Starting || update.state == TaskState::Killing) {
    return;
  }
  const Uuid uuid{node_.value, ++updates_};
  details.said = uuid;
  update.task = task.info->name;
  update.timestamp = turn.now;
  update.details = make_ref(std::move(details));
  unacknowledged_.emplace(uuid, update);
  turn.out.send(session_, std::move(update));
}

void SimulatedExecutor::forget_all(Outbox& out) {
  for (const auto& [number, task] : tasks_) supervisor_.end(number, out);
  out.disarm(Idle, 0);
  tasks_.clear();
  numbers_.clear();
  unacknowledged_.clear();
  session_ = {};
  exiting_ = false;
  unused_.push_back(node_);
}

}  // namespace meseta::harness
