// This file has the part of MasterHistory that consumes the master's news, in order to track the
// tasks of removed agents.
#include <algorithm>
#include <utility>

#include "api/page_fields.hpp"
#include "backends/linux/daemon/pages/master_history.hpp"
#include "engine/event/unreachable_status.hpp"

namespace meseta {

namespace {

bool is_removal_with_agent(const MasterNews& change) {
  const StatusUpdate& status = change.status;
  return change.kind == MasterNews::Kind::TaskUpdated && status.source == StatusSource::Master &&
         (status.reason == StatusReason::AgentRemoved ||
          status.reason == StatusReason::AgentRemovedByOperator);
}

// Returns the state change of a task whose agent or framework was removed. The message is built
// here, because the master's news carry no message, and no update is sent to a disconnected
// framework.
api::StateChange change_by_removal(TaskState state, StatusReason reason, Time at) {
  const char* message = "Agent was removed";
  if (state == TaskState::Unreachable) message = kAgentIsUnreachable;
  if (state == TaskState::Gone) message = "Agent was shut down";
  if (reason == StatusReason::AgentRemovedByOperator) message = "Agent was marked gone";
  if (reason == StatusReason::AgentReregistered) message = "Agent reregistered without the task";
  if (reason == StatusReason::FrameworkRemoved) message = "Framework was removed";
  if (reason == StatusReason::None) return {state, at, std::nullopt, {}};
  return {state, at, std::nullopt, api::with_message({}, Text(message)), StatusSource::Master,
          reason};
}

// Returns the task with `state` appended to its changes. A task that has already ended is returned
// unchanged.
RemovedTask changed_to(RemovedTask task, TaskState state, StatusReason reason, Time now) {
  if (!is_terminal(task.state())) task.changes.push_back(change_by_removal(state, reason, now));
  return task;
}

}  // namespace

CompletedTasks MasterHistory::completed_tasks(const FrameworkRecord& framework) const {
  const std::size_t max = master_.options().completed_tasks_per_framework_max;
  const Slot slot = master_.frameworks().find(framework.id);
  if (slot == kNoSlot || &master_.frameworks()[slot] != &framework) {
    const Recent<CompletedFramework>& all = completed_frameworks_;
    for (std::uint64_t n = all.added(); n-- > all.added() - all.size();) {
      if (&all.nth(n)->framework == &framework)
        return {framework.completed, all.nth(n)->removed, max};
    }
  }
  return {framework.completed, removed_.of(framework.id).ended, max};
}

void MasterHistory::read_news(const Handled& what, std::span<const Want> wants) {
  if (source_ == nullptr) return;
  // Turn the news on again after every event, because each election turns them off.
  source_->keep_news(true);
  std::vector<AgentId> added;
  const Time now = what.now;
  std::vector<MasterNews> all = source_->take_news();
  if (news_reader_) news_reader_(what, wants, all);
  for (MasterNews& change : all) {
    const StatusUpdate& status = change.status;
    if (change.kind == MasterNews::Kind::TaskUpdated && !updated_.expired())
      updated_.lock()->insert({status.framework, status.task});
    if (change.kind == MasterNews::Kind::AgentAdded) {
      added.push_back(status.agent);
    } else if (change.kind == MasterNews::Kind::AgentRemoved) {
      on_agent_removed(status.agent);
    } else if (change.kind == MasterNews::Kind::FrameworkRemoved) {
      on_framework_removed(change, now);
    } else if (change.kind == MasterNews::Kind::TaskAdded) {
      removed_.erase_unreachable(status.framework, status.task);
    } else if (is_removal_with_agent(change)) {
      on_task_removed(change);
    }
    if (keeps_news_) news_.push_back(std::move(change));
  }
  // These agents have reported their tasks by this point, so their remaining unreachable tasks have
  // ended. The states used here and below are the ones that reconciliation would report.
  for (const AgentId agent : added) {
    end_unreachable(agent, TaskState::Gone, StatusReason::AgentReregistered, now);
  }
  for (; !deleted_.empty() && master_.agents().find(deleted_.front()) == kNoSlot;
       deleted_.pop_front()) {
    const AgentId agent = deleted_.front();
    unacknowledged_.erase(agent);
    if (master_.registry().gone(agent)) {
      end_unreachable(agent, TaskState::GoneByOperator, StatusReason::AgentRemovedByOperator, now);
    } else {
      end_unreachable(agent, TaskState::Unknown, StatusReason::AgentRemoved, now);
    }
  }
}

RemovedTask MasterHistory::removed_task(const StatusUpdate& last, const Ref<TaskInfo>& info) const {
  RemovedTask task{last.framework, last.agent, info, launch_of(last.framework, last.task), {}};
  StateChange end = change_by_removal(last.state, last.reason, last.timestamp);
  for (const StateChange& change : changes(last.framework, last.task)) {
    if (change.state == last.state && last.timestamp == Time{}) end = change;
    // Skip terminal and unreachable states, which are left over from an earlier time at which the
    // agent was unreachable.
    if (!is_terminal(change.state) && change.state != TaskState::Unreachable)
      task.changes.push_back(change);
  }
  task.changes.push_back(std::move(end));
  return task;
}

void MasterHistory::on_task_removed(const MasterNews& change) {
  RemovedTask task = removed_task(change.status, change.task);
  if (!is_terminal(task.state())) {
    if (change.framework && !change.framework->partition_aware) {
      uncounted_.push_back(change.status);
      uncounted_.back().state = TaskState::Lost;
    }
    return removed_.add_unreachable(std::move(task));
  }
  add_ended(std::move(task));
  uncounted_.push_back(change.status);
}

void MasterHistory::add_ended(RemovedTask task) {
  const Slot slot = master_.frameworks().find(task.framework);
  if (slot == kNoSlot) return;
  removed_.add_ended(std::move(task), master_.frameworks()[slot].completed,
                     master_.options().completed_tasks_per_framework_max);
}

// Remembers the agent's tasks that have ended but are not acknowledged yet. The master produces no
// news for these tasks when it removes the agent, because their state does not change.
void MasterHistory::record_unacknowledged(AgentId agent) {
  const Slot slot = master_.agents().find(agent);
  if (source_ == nullptr || slot == kNoSlot) return;
  std::vector<RemovedTask>& tasks = unacknowledged_[agent];
  tasks.clear();
  master_.task_table().for_each(master_.agents()[slot].tasks, [&](Slot task_slot) {
    const TaskRecord& task = master_.task_table()[task_slot];
    if (!is_terminal(task.state)) return;
    const FrameworkId owner = master_.frameworks()[task.framework].id;
    tasks.push_back(removed_task(
        {.framework = owner, .agent = agent, .task = task.name, .state = task.state}, task.info));
  });
}

void MasterHistory::on_agent_removed(AgentId agent) {
  auto noted = unacknowledged_.extract(agent);
  if (noted.empty()) return;
  const Registry::Agent* const known = master_.registry().agent(agent);
  for (RemovedTask& task : noted.mapped()) {
    if (master_.frameworks().find(task.framework) == kNoSlot) continue;
    // If the agent can still reregister, it will report the task again. Keep the task as
    // unreachable, so that it is not listed as completed twice.
    if (known != nullptr && !known->shut_down) {
      removed_.add_unreachable(std::move(task));
    } else {
      add_ended(std::move(task));
    }
  }
}

void MasterHistory::on_framework_removed(const MasterNews& change, Time now) {
  for (const auto& [key, task] : removed_.of(change.status.framework).unreachable) {
    announce(*task, change.framework, TaskState::Killed, StatusReason::FrameworkRemoved, now);
  }
  removed_.erase(change.status.framework);
}

// Moves the agent's unreachable tasks to `state`. If `state` is terminal, the tasks join the
// completed tasks; otherwise they are forgotten.
void MasterHistory::end_unreachable(AgentId agent, TaskState state, StatusReason reason, Time now) {
  for (const SharedRemovedTask& task : removed_.take_unreachable(agent)) {
    const Slot owner = master_.frameworks().find(task->framework);
    if (owner == kNoSlot) continue;
    announce(*task, master_.frameworks()[owner].info, state, reason, now);
    RemovedTask changed = changed_to(*task, state, reason, now);
    if (is_terminal(changed.state())) add_ended(std::move(changed));
  }
}

void MasterHistory::announce(const RemovedTask& task, const Ref<FrameworkInfo>& owner,
                             TaskState state, StatusReason reason, Time now) {
  if (is_terminal(task.state())) return;
  const StatusUpdate status{.framework = task.framework,
                            .agent = task.agent,
                            .task = task.info->name,
                            .timestamp = now,
                            .state = state,
                            .latest_state = state,
                            .reason = reason};
  if (is_terminal(state)) uncounted_.push_back(status);
  if (!keeps_news_) return;
  news_.push_back({.kind = MasterNews::Kind::TaskUpdated,
                   .framework = owner,
                   .task = task.info,
                   .status = status});
}

// Counts the ends of removed tasks, each task only once. A task that was reported to its framework
// as lost has already been counted in that state.
void MasterHistory::count_removed() {
  for (const StatusUpdate& status : std::exchange(uncounted_, {})) {
    const std::span<const StateChange> all = changes(status.framework, status.task);
    const auto ends = [](const StateChange& one) { return is_terminal(one.state); };
    if (std::none_of(all.begin(), all.end(), ends)) record_update(status, status.timestamp);
  }
}

// Adds to `completed` the framework's tasks that were removed with their agents. Unreachable tasks
// are recorded as killed, like the framework's other tasks.
void MasterHistory::add_removed_tasks(CompletedFramework& completed) const {
  const RemovedTasks::FrameworkTasks& tasks = removed_.of(completed.framework.id);
  completed.removed = tasks.ended;
  for (const auto& [key, task] : tasks.unreachable) {
    completed.removed.add(
        {completed.framework.completed.added() + completed.removed.added(),
         std::make_shared<const RemovedTask>(
             changed_to(*task, TaskState::Killed, StatusReason::FrameworkRemoved, completed.at))},
        master_.options().completed_tasks_per_framework_max);
  }
}

}  // namespace meseta
