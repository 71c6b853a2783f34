#include "backends/sim/checkers/memory_checker.hpp"

#include "engine/event/operation_messages.hpp"

namespace meseta {

void MemoryChecker::on_message(const Body& body, Tasks& tasks) {
  if (body.is<RunTask>()) {
    tasks.live[{body.as<RunTask>().framework, body.as<RunTask>().task->name}] = {};
  } else if (body.is<RunTaskGroup>()) {
    const auto& group = body.as<RunTaskGroup>();
    for (const Ref<TaskInfo>& task : group.tasks) tasks.live[{group.framework, task->name}] = {};
  } else if (body.is<MissedTasks>()) {
    for (const MissedTasks::Missed& missed : body.as<MissedTasks>().tasks) {
      tasks.live.try_emplace({missed.framework, missed.task->name});
    }
  } else if (body.is<AckForward>()) {
    const auto& ack = body.as<AckForward>();
    const auto task = tasks.live.find({ack.framework, ack.task});
    if (task != tasks.live.end() && ack.uuid.valid() && task->second == ack.uuid) {
      tasks.live.erase(task);
    }
  } else if (body.is<TaskEnded>()) {
    tasks.muted.erase({body.as<TaskEnded>().framework, body.as<TaskEnded>().task});
  } else if (body.is<ShutdownFramework>() || body.is<ShutdownAgent>()) {
    const bool all = body.is<ShutdownAgent>();
    std::erase_if(tasks.live, [&](const auto& task) {
      if (!all && task.first.framework != body.as<ShutdownFramework>().framework) return false;
      // After a shutdown, the agent must at once forget a task that has ended, but may keep any
      // other task until it ends. `task.second` is the uuid of the task's terminal update, so it is
      // invalid if the task has not ended. `muted` holds each unended task until its TaskEnded.
      if (!task.second.valid()) tasks.muted.insert(task.first);
      return true;
    });
  }
}

EventFilter MemoryChecker::watched() const {
  return EventFilter::heard<Boot, RunTask, RunTaskGroup, MissedTasks, AckForward, TaskEnded,
                            ShutdownFramework, ShutdownAgent>() |
         EventFilter::sent<Update>();
}

void MemoryChecker::handled(const Handled& what, std::span<const Want> wants, Time) {
  const Body& body = what.event.body;
  if (body.is<Boot>() && body.as<Boot>().role == Boot::Role::Agent) {
    Tasks& tasks = agents_[what.target];
    for (const Record& record : body.as<Boot>().records) {
      const auto* accepted = std::get_if<TaskAccepted>(&record);
      if (accepted != nullptr) tasks.live[{accepted->framework, accepted->task->name}] = {};
      const auto* forgotten = std::get_if<TaskForgotten>(&record);
      if (forgotten != nullptr) tasks.live.erase({forgotten->framework, forgotten->task});
    }
  }
  Tasks* const tasks = agents_.find(what.target);
  if (tasks == nullptr) return;
  on_message(body, *tasks);
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<Update>()) continue;
    const StatusUpdate& status = want.body.as<Update>().status;
    if (is_terminal(status.state)) tasks->live[{status.framework, status.task}] = status.uuid;
  }
}

void MemoryChecker::compare(const char* what, std::size_t held, std::size_t needed, NodeId node,
                            Time now) const {
  if (held <= needed) return;
  violated(now, node,
           std::string("memory: the number of ") + what + " in the process's table is " +
               std::to_string(held) + ", expected at most " + std::to_string(needed));
}

void MemoryChecker::look(const Sight& sight) {
  for (const Sight::Agent& agent : sight.agents) {
    const Tasks* const tasks = agents_.find(agent.node);
    if (tasks == nullptr) continue;
    compare("tasks", agent.tasks, tasks->live.size() + tasks->muted.size(), agent.node, sight.now);
  }
  if (!sight.leader || sight.leader->node != ledger_.leader()) return;
  const Sight::Leader& leader = *sight.leader;
  compare("tasks", leader.known.tasks, ledger_.tasks().size(), leader.node, sight.now);
  compare("agents", leader.known.agents, ledger_.agents().size(), leader.node, sight.now);
  compare("frameworks", leader.known.frameworks, ledger_.frameworks().size(), leader.node,
          sight.now);
  if (leader.known.calls > 0) return;
  compare("offers", leader.known.offers, ledger_.offers().size(), leader.node, sight.now);
}

}  // namespace meseta
