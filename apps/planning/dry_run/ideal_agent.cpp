#include "planning/dry_run/ideal_agent.hpp"

#include <algorithm>

namespace meseta::planning {

void IdealAgent::handle(const Event& event, Time now, Outbox& out) {
  const auto run = [&](FrameworkId framework, const Ref<TaskInfo>& task) {
    add_task(framework, task, now, out);
    send_update({framework, task->name}, TaskState::Running, StatusReason::None, now, out);
  };
  switch (event.kind()) {
    case kind_of<SessionOpened>:
      return open(event.as<SessionOpened>().session, now, out);
    case kind_of<RunTask>:
      return run(event.as<RunTask>().framework, event.as<RunTask>().task);
    case kind_of<RunTaskGroup>:
      for (const Ref<TaskInfo>& task : event.as<RunTaskGroup>().tasks)
        run(event.as<RunTaskGroup>().framework, task);
      return;
    case kind_of<KillTask>:
      return kill(event.as<KillTask>(), now, out);
    case kind_of<Drain>:
      return drain(event.as<Drain>(), now, out);
    case kind_of<Alarm>:
      return end(finishing_[event.as<Alarm>().owner], TaskState::Finished, StatusReason::None, now,
                 out);
    case kind_of<ApplyOperation>: {
      const auto& order = event.as<ApplyOperation>();
      return out.send(session_,
                      OperationUpdate{{order.framework, registration_.agent, order.operation,
                                       order.uuid, OperationState::Finished, order.to}});
    }
    default:
      return;
  }
}

void IdealAgent::open(SessionId session, Time now, Outbox& out) {
  session_ = session;
  RegisterAgent message = registration_;
  const auto healthy = make_ref(StatusDetails{.healthy = true});
  for (RegisterAgent::Running& one : message.tasks) one.details = healthy;
  out.send(session_, std::move(message));
  for (const RegisterAgent::Running& one : registration_.tasks)
    add_task(one.framework, one.task, now, out);
  for (const RegisterAgent::Running& one : registration_.tasks) {
    if (one.state == TaskState::Killing) kill({one.framework, one.task->name}, now, out);
  }
}

void IdealAgent::add_task(FrameworkId framework, const Ref<TaskInfo>& task, Time now, Outbox& out) {
  tasks_[{framework, task->name}] = task;
  if (task->payload.empty()) return;
  out.arm(0, finishing_.size(), now + seconds(task->payload.view() == kIdealJob ? 10 : 1));
  finishing_.push_back({framework, task->name});
}

void IdealAgent::send_update(const TaskId& task, TaskState state, StatusReason reason, Time now,
                             Outbox& out) {
  activity_.latest = now;
  out.send(session_,
           Update{{.framework = task.framework,
                   .agent = registration_.agent,
                   .task = task.name,
                   .uuid = {0, ++activity_.updates},
                   .timestamp = now,
                   .state = state,
                   .latest_state = state,
                   .source = StatusSource::Agent,
                   .reason = reason,
                   .message = Text(reason == StatusReason::ContainerPreempted ? "preempted" : ""),
                   .details = make_ref(StatusDetails{.healthy = true})}});
}

void IdealAgent::end(const TaskId& task, TaskState state, StatusReason reason, Time now,
                     Outbox& out) {
  const auto ended = tasks_.extract(task);
  if (!ended) return;
  send_update(task, state, reason, now, out);
  const Ref<ExecutorInfo>& executor = ended.mapped()->executor;
  if (!executor || executor->custom) return;
  const bool used = std::any_of(tasks_.begin(), tasks_.end(), [&](const auto& other) {
    return other.first.framework == task.framework && other.second->executor == executor;
  });
  if (!used) out.send(session_, ExitedExecutor{task.framework, executor->name});
}

void IdealAgent::kill(const KillTask& order, Time now, Outbox& out) {
  const TaskId task{order.framework, order.task};
  if (!tasks_.contains(task)) return;
  if (!order.preemption) return end(task, TaskState::Killed, StatusReason::None, now, out);
  activity_.victims.push_back({order.framework, tasks_[task], order.preemption});
  end(task, TaskState::Gone, StatusReason::ContainerPreempted, now, out);
}

void IdealAgent::drain(const Drain& order, Time now, Outbox& out) {
  for (const auto& [task, info] : std::map(tasks_)) {
    if (std::find(order.spared.begin(), order.spared.end(), task.framework) == order.spared.end())
      end(task, TaskState::Killed, StatusReason::AgentDraining, now, out);
  }
}

}  // namespace meseta::planning
