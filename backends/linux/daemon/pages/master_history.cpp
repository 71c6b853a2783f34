#include "backends/linux/daemon/pages/master_history.hpp"

#include <algorithm>
#include <set>
#include <variant>

#include "api/earlier_changes.hpp"
#include "engine/event/unreachable_status.hpp"

namespace meseta {

namespace {

template <class Id>
void record_registration(std::map<Id, MasterHistory::Registration>& all, Id id, Time now) {
  all.try_emplace(id, MasterHistory::Registration{now, now}).first->second.latest = now;
}

template <class Id>
const MasterHistory::Registration* registration_of(
    const std::map<Id, MasterHistory::Registration>& all, Id id) {
  const auto found = all.find(id);
  return found == all.end() ? nullptr : &found->second;
}

// Returns the launch number of the master's current task with this id, or 0 if the master has no
// such task.
std::uint32_t launch_in(const Master& master, const TaskId& task) {
  const Slot framework = master.frameworks().find(task.framework);
  if (framework == kNoSlot) return 0;
  const Slot slot = master.task_table().find(framework, task.name);
  return slot == kNoSlot ? 0 : master.task_table()[slot].generation;
}

}  // namespace

const MasterHistory::Registration* MasterHistory::agent(AgentId id) const {
  return registration_of(agents_, id);
}

const MasterHistory::Registration* MasterHistory::framework(FrameworkId id) const {
  return registration_of(frameworks_, id);
}

std::span<const MasterHistory::StateChange> MasterHistory::changes(FrameworkId framework,
                                                                   const Text& task) const {
  const TaskEntry* const found = tasks_.find({framework, task});
  return found == nullptr ? std::span<const StateChange>() : found->changes;
}

std::uint32_t MasterHistory::launch_of(FrameworkId framework, const Text& task) const {
  const TaskEntry* const found = tasks_.find({framework, task});
  return found == nullptr ? 0 : found->launch;
}

const Time* MasterHistory::reached_at(FrameworkId framework, const Text& task,
                                      TaskState state) const {
  const std::span<const StateChange> all = changes(framework, task);
  const auto at = std::find_if(all.begin(), all.end(),
                               [&](const StateChange& one) { return one.state == state; });
  return at == all.end() ? nullptr : &at->at;
}

TaskHistory MasterHistory::history(FrameworkId framework, const Text& task, TaskState end) const {
  TaskHistory history;
  const std::span<const StateChange> all = changes(framework, task);
  // Use the recorded changes only if they end in `end`. Otherwise they may belong to a later task
  // with the same name.
  if (!all.empty() && all.back().state == end) {
    for (const StateChange& one : all) history.add(one.state);
  } else {
    history.add(end);
  }
  return history;
}

Ref<PreemptionCause> MasterHistory::preemption(FrameworkId framework, const Text& task,
                                               TaskState state) const {
  if (!master_.options().preemption.enabled) return nullptr;
  const TaskEntry* const found = tasks_.find({framework, task});
  if (found == nullptr || !found->preemption) return nullptr;
  const bool gone = state == TaskState::Gone || state == TaskState::Lost;
  return gone || !is_terminal(state) ? found->preemption : nullptr;
}

// Records that the master is killing a task to preempt it. No status update carries the cause until
// the task has ended, so this function adds a news item with the cause for subscribers.
void MasterHistory::record_victim(const KillTask& kill, Time now) {
  if (!kill.preemption) return;
  const Slot owner = master_.frameworks().find(kill.framework);
  const Slot slot = owner == kNoSlot ? kNoSlot : master_.task_table().find(owner, kill.task);
  if (slot == kNoSlot) return;
  const TaskRecord& task = master_.task_table()[slot];
  const TaskId id{kill.framework, kill.task};
  if (tasks_.find(id) == nullptr) record_state(id, {.state = task.state});
  TaskEntry& known = tasks_[id];
  if (std::exchange(known.preemption, kill.preemption) || !keeps_news_) return;
  StatusDetails details;
  details.healthy = known.changes.back().healthy;
  details.known = known.changes.back().partial_status;
  news_.push_back({.kind = MasterNews::Kind::TaskUpdated,
                   .framework = master_.frameworks()[owner].info,
                   .task = task.info,
                   .status = {.framework = kill.framework,
                              .agent = task.info->agent,
                              .task = kill.task,
                              .timestamp = now,
                              .state = task.state,
                              .latest_state = task.state,
                              .reason = StatusReason::ContainerPreempted,
                              .message = kill.preemption->message(),
                              .details = make_ref(std::move(details))}});
}

void MasterHistory::handled(const Handled& what, std::span<const Want> wants) {
  if (what.event.kind() == kind_of<Elected>) {
    elected_ = what.now;
    // Forget the removed tasks, because another master may have been the leader in the meantime.
    removed_ = {};
    unacknowledged_.clear();
    deleted_.clear();
  }
  read_news(what, wants);
  if (what.event.kind() == kind_of<Update>) {
    const StatusUpdate& status = what.event.as<Update>().status;
    record_update(status, status.timestamp);
    if (unacknowledged_.contains(status.agent)) record_unacknowledged(status.agent);
  }
  if (what.event.kind() == kind_of<RegisterAgent>) {
    record_reported(what.event.as<RegisterAgent>());
  }
  for (const Want& want : wants) {
    if (want.verb == Want::Verb::Send) record_sent(want.body, what.now);
    if (want.verb == Want::Verb::Persist) on_registry_record(want, what.now);
  }
  count_removed();
  forget_unshown(what.now);
  next_.handled(what, wants);
}

void MasterHistory::on_registry_record(const Want& want, Time now) {
  const auto note_deleted = [this](AgentId agent) {
    agents_.erase(agent);
    record_unacknowledged(agent);
    if (source_ != nullptr) deleted_.push_back(agent);
  };
  if (const auto* const removed = std::get_if<FrameworkRemoved>(&*want.record)) {
    record_completed(removed->framework, now);
  } else if (const auto* const unreachable = std::get_if<AgentUnreachable>(&*want.record)) {
    record_unacknowledged(unreachable->agent);
  } else if (const auto* const gone = std::get_if<AgentGone>(&*want.record)) {
    note_deleted(gone->agent);
  } else if (const auto* const forgotten = std::get_if<AgentForgotten>(&*want.record)) {
    note_deleted(forgotten->agent);
  } else if (const auto* const drain = std::get_if<AgentDraining>(&*want.record)) {
    if (agents_.contains(drain->agent)) agents_[drain->agent].draining = now;
  }
}

void MasterHistory::record_sent(const Body& message, Time now) {
  switch (message.kind()) {
    case kind_of<AgentRegistered>:
      return record_registration(agents_, message.as<AgentRegistered>().agent, now);
    case kind_of<Subscribed>:
      return record_registration(frameworks_, message.as<Subscribed>().framework, now);
    case kind_of<KillTask>:
      return record_victim(message.as<KillTask>(), now);
    case kind_of<AckForward>:
      // The acknowledgement may have completed a task on an agent that is being marked gone, so
      // refresh the unacknowledged tasks of such agents.
      for (const AgentId agent : deleted_) record_unacknowledged(agent);
      return;
    case kind_of<RunTask>: {
      const auto& run = message.as<RunTask>();
      record_state({run.framework, run.task->name}, {.state = TaskState::Staging, .at = now});
      return;
    }
    case kind_of<RunTaskGroup>: {
      const auto& run = message.as<RunTaskGroup>();
      for (const Ref<TaskInfo>& task : run.tasks) {
        record_state({run.framework, task->name}, {.state = TaskState::Staging, .at = now});
      }
      return;
    }
    case kind_of<UpdateForward>: {
      const StatusUpdate& status = message.as<UpdateForward>().status;
      if (precedes_cause(status)) return;
      // The answer to a reconciliation does not say when the task reached its state, so do not
      // record it.
      if (status.reason == StatusReason::Reconciliation && !is_terminal(status.state)) return;
      if (reached_at(status.framework, status.task, status.state) != nullptr) return;
      return record_update(status, now);
    }
    default:
      return;
  }
}

// Records the task states that a registering agent reports. After a master failover, only the
// agents know since when their tasks have been running. An agent that was upgraded may also report
// more details about the containers than before.
void MasterHistory::record_reported(const RegisterAgent& message) {
  for (const RegisterAgent::Running& task : message.tasks) {
    if (!task.task || is_terminal(task.state)) continue;
    if (master_.frameworks().find(task.framework) == kNoSlot) continue;
    const Time* const reached = reached_at(task.framework, task.task->name, task.state);
    if (reached == nullptr && task.since == Time{}) continue;
    if (reached != nullptr) {
      const StateChange& last = changes(task.framework, task.task->name).back();
      if (last.state != task.state || !last.partial_status.empty() || !task.details) continue;
    }
    StateChange present = reached == nullptr ? StateChange{.state = task.state, .at = task.since}
                                             : changes(task.framework, task.task->name).back();
    const bool is_new = changes(task.framework, task.task->name).empty();
    for (StateChange earlier : api::earlier_changes_in(task.task->payload)) {
      if (earlier.state == task.state) {
        present.source = earlier.source;
        present.reason = earlier.reason;
      } else if (is_new && !is_terminal(earlier.state)) {
        // Copy the details to the earlier states too, because tools look for the container in them.
        if (task.details) earlier.partial_status = task.details->known;
        record_state({task.framework, task.task->name}, earlier);
      }
    }
    if (task.details) {
      present.healthy = task.details->healthy;
      present.partial_status = task.details->known;
    }
    record_state({task.framework, task.task->name}, present);
  }
  for (const PreemptedTask& victim : message.preempted) {
    TaskEntry* const known = victim.ended ? nullptr : tasks_.find({victim.framework, victim.task});
    if (known != nullptr) known->preemption = victim.cause;
  }
}

void MasterHistory::record_update(const StatusUpdate& status, Time at) {
  // Record the end of a preempted task as TASK_GONE, so that it is counted only once. An older
  // agent reports this end as TASK_KILLED, and an older framework is sent TASK_LOST.
  const bool renamed =
      status.state == TaskState::Killed
          ? status.source != StatusSource::Master
          : status.state == TaskState::Lost && status.reason == StatusReason::ContainerPreempted;
  if (renamed && preemption(status.framework, status.task, TaskState::Gone)) {
    StatusUpdate gone = status;
    gone.state = TaskState::Gone;
    gone.reason = StatusReason::ContainerPreempted;
    return record_update(gone, at);
  }
  StateChange change = api::change_of(status);
  change.at = at;
  const bool ended = record_state({status.framework, status.task}, change);
  // Do not count the answer to a reconciliation as an ended task. A framework that asks about an
  // unknown task can get TASK_LOST for it.
  const bool answer =
      status.source == StatusSource::Master && status.reason == StatusReason::Reconciliation;
  if (ended && !answer) ended_(status);
}

bool MasterHistory::record_state(const TaskId& task, const StateChange& change) {
  const TaskState state = change.state;
  TaskEntry& entry = tasks_[task];
  std::vector<StateChange>& states = entry.changes;
  // TASK_STAGING begins a new task. Discard the record of any earlier task with the same name.
  if (state == TaskState::Staging) entry = {};
  if (states.empty() || entry.launch == 0) entry.launch = launch_in(master_, task);
  const auto before = std::find_if(states.begin(), states.end(),
                                   [&](const StateChange& one) { return one.state == state; });
  if (before != states.end()) {
    *before = change;
    return false;
  }
  constexpr std::size_t kUsualStates = 3;
  states.reserve(kUsualStates);
  states.push_back(change);
  if (is_terminal(state)) forget_later(task);
  return is_terminal(state);
}

void MasterHistory::forget_later(const TaskId& task) {
  ended_tasks_.push_back(task);
  ++ends_unchecked_;
  if (ended_tasks_.size() <= kEndedTasksMax) return;
  forget(ended_tasks_.front());
  ended_tasks_.pop_front();
}

void MasterHistory::forget(const TaskId& task) {
  const TaskEntry* const entry = tasks_.find(task);
  if (entry != nullptr && is_terminal(entry->changes.back().state)) tasks_.erase(task);
}

// Forgets the ended tasks that no page shows any more. The scan runs only when at least a quarter
// of the ended tasks are new since the last scan, so that its amortized cost per task is small.
void MasterHistory::forget_unshown(Time now) {
  // Keep the tasks of a removed framework for this long, because agents still report those tasks
  // after killing them.
  constexpr Duration kLateUpdateMax = minutes(10);
  if (ends_unchecked_ < std::max(kSpareEndedTasks, ended_tasks_.size() / 4)) return;
  ends_unchecked_ = 0;
  const std::size_t shown_max = master_.options().completed_tasks_per_framework_max;
  std::set<FrameworkId> completed;
  const Recent<CompletedFramework>& all = completed_frameworks_;
  for (std::uint64_t n = all.added() - all.size(); n < all.added(); ++n)
    completed.insert(all.nth(n)->framework.id);
  Lookup<FrameworkId, std::size_t> newer;
  // The completed tasks that the master still lists. It is filled only for frameworks that have
  // more ended tasks than the limit.
  Lookup<TaskId, bool> listed;
  const auto is_needed = [&](const TaskId& task) {
    const std::size_t rank = newer[task.framework]++;
    const bool recent = rank < shown_max + kSpareEndedTasks;
    const Slot slot = master_.frameworks().find(task.framework);
    if (slot == kNoSlot) {
      if (recent && completed.contains(task.framework)) return true;
      const TaskEntry* const entry = tasks_.find(task);
      return entry != nullptr && now - entry->changes.back().at < kLateUpdateMax;
    }
    if (recent) return true;
    if (rank == shown_max + kSpareEndedTasks) {
      for (const CompletedTask& one : master_.frameworks()[slot].completed.list())
        listed.insert({task.framework, one.task->name}, true);
    }
    return listed.contains(task) || master_.task_table().find(slot, task.name) != kNoSlot ||
           removed_.unreachable(task.framework, task.name) != nullptr;
  };
  std::deque<TaskId> kept;
  for (auto task = ended_tasks_.rbegin(); task != ended_tasks_.rend(); ++task) {
    is_needed(*task) ? kept.push_front(std::move(*task)) : forget(*task);
  }
  ended_tasks_ = std::move(kept);
}

// Moves a framework that is being removed to the completed frameworks. Its running tasks are
// recorded as killed here, because their final updates will not be forwarded to any framework.
void MasterHistory::record_completed(FrameworkId id, Time now) {
  const Slot slot = master_.frameworks().find(id);
  if (slot == kNoSlot || !master_.frameworks()[slot].info) return;
  const FrameworkRecord& framework = master_.frameworks()[slot];
  const std::size_t tasks_max = master_.options().completed_tasks_per_framework_max;
  CompletedFramework completed{
      {.id = id, .info = framework.info, .completed = framework.completed}, {now, now}, now, {}};
  const Text message("Framework was removed");
  master_.task_table().for_each(framework.tasks, [&](Slot task_slot) {
    const TaskRecord& task = master_.task_table()[task_slot];
    const TaskState state = is_terminal(task.state) ? task.state : TaskState::Killed;
    completed.framework.completed.add({id, task.info, state}, tasks_max);
    // If the task has already ended, keep its recorded terminal update, which has the reason.
    if (is_terminal(task.state) && reached_at(id, task.name, state) != nullptr) return;
    record_update(
        {.framework = id,
         .task = task.name,
         .state = state,
         .reason = is_terminal(task.state) ? StatusReason::None : StatusReason::FrameworkRemoved,
         .message = is_terminal(task.state) ? Text() : message},
        now);
  });
  add_removed_tasks(completed);
  if (const Registration* const found = registration_of(frameworks_, id)) {
    completed.registration = *found;
  }
  frameworks_.erase(id);
  completed_frameworks_.add(std::move(completed), master_.options().completed_frameworks_max);
}

}  // namespace meseta
