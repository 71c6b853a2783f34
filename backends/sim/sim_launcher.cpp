#include "backends/sim/sim_launcher.hpp"

#include <algorithm>
#include <utility>

#include "backends/sim/guest_launcher.hpp"
#include "engine/base/check.hpp"
#include "engine/base/lookup.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

namespace {

constexpr Site kStart{"launcher.start"};
constexpr Site kKill{"launcher.kill"};

using ScriptedEnd = TaskScript::Outcome;

// Returns the script in the task's payload. A payload that is not a script is a real command, which
// is simulated as running until it is killed.
TaskScript script_of(const TaskInfo& task) {
  return decode_task_script(task.payload).value_or(TaskScript{{}, ScriptedEnd::Hang});
}

// This bit is set in `what` if an agenda entry is about an agent instead of a task. The lower bits
// then hold the agent's node id.
constexpr std::uint64_t kAgentBit = std::uint64_t{1} << 32U;

SlotIndex::Tag tag_of(Place place, FrameworkId framework, const Text& name) {
  return SlotIndex::tag(LookupHash::mix(name.hash() + framework.word() + place.value));
}

std::int32_t check_value(const RunTask& run, CheckPurpose purpose, bool fails) {
  const bool healthy = !fails && script_of(*run.task).outcome != ScriptedEnd::Unhealthy;
  switch (run.task->supervision->check(purpose).kind) {
    case CheckKind::Http:
      return healthy ? 200 : 503;
    case CheckKind::Tcp:
      return healthy ? 1 : 0;
    default:
      return healthy ? 0 : 1;
  }
}

bool ends_by_itself(const TaskScript& script) {
  return script.outcome == ScriptedEnd::Finish || script.outcome == ScriptedEnd::Fail;
}

}  // namespace

SimLauncher::SimLauncher(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
                         const Options& options)
    : loop_(loop),
      clock_(clock),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      choices_(choices),
      start_(options.start, choices),
      kill_latency_(options.kill_latency, choices),
      recovery_timeout_(options.recovery_timeout),
      usage_(options.total) {
  prefetch_body_.kind = kind_of<TaskEnded>;
}

void SimLauncher::join(NodeId agent, Place place) {
  if (agent.value >= agents_.size()) agents_.resize(agent.value + 1);
  agents_[agent.value] = {.place = place};
  if (guest_ != nullptr) guest_->join(place);
  if (place.value >= newest_.size()) newest_.resize(place.value + 1);
  const NodeId former = std::exchange(newest_[place.value], agent);
  if (!former.valid()) return;
  Roster& tasks = agents_[agent.value].tasks;
  tasks = std::exchange(agents_[former.value].tasks, {});
  tasks.for_each(is_live(), [&](Slot slot) {
    CHECK(!tasks_[slot].agent_alive);
    tasks_[slot].agent = agent;
  });
}

void SimLauncher::leave(NodeId agent) {
  if (agent.value >= agents_.size()) return;
  if (guest_ != nullptr) guest_->leave(place_of(agent));
  bool left_some = false;
  agents_[agent.value].tasks.for_each(is_live(), [&](Slot slot) {
    Task& task = tasks_[slot];
    task.agent_alive = false;
    left_some |= task.checkpointed;
    if (task.checkpointed) return;
    stop(task, clock_.now());
    release(slot);
  });
  if (left_some) agenda_.add(doer_, clock_.now() + recovery_timeout_, kAgentBit | agent.value);
}

// Kills the checkpointed tasks that the ended process `agent` left running, unless a newer agent
// process has started at its place. Called when the recovery timeout expires.
void SimLauncher::abandon_tasks(NodeId agent, Time now) {
  if (newest_[agents_[agent.value].place.value] != agent) return;
  agents_[agent.value].tasks.for_each(is_live(), [&](Slot slot) {
    if (tasks_[slot].ended) return;
    tasks_[slot].killed = true;
    end(slot, now);
  });
}

std::size_t SimLauncher::tasks(NodeId agent) const {
  return agent.value < agents_.size() ? agents_[agent.value].tasks.size() : 0;
}

Slot SimLauncher::make_slot() {
  if (free_.empty()) {
    CHECK(tasks_.size() < kNoSlot);
    return tasks_.add();
  }
  const Slot slot = free_.back();
  free_.pop_back();
  return slot;
}

void SimLauncher::launch(NodeId node, const RunTask& run) {
  if (guest_ != nullptr && guest_->launch(node, run)) return;
  launch_at(node, run, clock_.now());
}

void SimLauncher::launch_at(NodeId node, const RunTask& run, Time arrival) {
  CHECK(node.value < agents_.size());
  const FrameworkId framework = run.framework;
  const Ref<TaskInfo>& info = run.task;
  Agent& agent = agents_[node.value];
  TaskScript script = script_of(*info);
  const Time now = clock_.now();
  Time started = arrival + start_.draw(kStart, agent.place.value, agent.launches++);
  if (troubles_->any()) {
    if (fails(agent.place, agent.launches, *info)) script.outcome = ScriptedEnd::LaunchFail;
    started = delayed_start(agent.place, started);
  }
  if (refuses_ && refuses_(node, *info)) script.outcome = ScriptedEnd::LaunchFail;

  const Slot slot = make_slot();
  Task& task = tasks_[slot];
  const std::uint32_t mark = task.mark + 1;
  const std::uint32_t generation = task.generation;
  task = {.info = info,
          .framework = framework,
          .agent = node,
          .started = started,
          .mark = mark,
          .generation = generation,
          .starts_ok = script.outcome != ScriptedEnd::LaunchFail,
          .ends_failed = script.outcome != ScriptedEnd::Finish,
          .checkpointed = run.checkpoint};
  agent.tasks.add({slot, generation}, is_live());
  if (task.checkpointed) checkpointed_.insert(tag_of(agent.place, framework, info->name), slot);
  if (watch_ != nullptr) watch_->launched(run_of(task), now);

  if (!task.starts_ok) return agenda_.add(doer_, started, slot, mark);
  usage_.begin(framework, *info->resources, started, now);
  const Time reported_at = troubles_->any() ? delayed_report(agent.place, started) : started;
  loop_.post(node, TaskStarted{framework, info->name}, reported_at);
  if (ends_by_itself(script)) agenda_.add(doer_, started + script.runs, slot, mark);
}

Slot SimLauncher::find(const Agent& agent, FrameworkId framework, const Text& name) const {
  Slot found = kNoSlot;
  agent.tasks.for_each(is_live(), [&](Slot slot) {
    if (tasks_[slot].framework == framework && tasks_[slot].info->name == name) found = slot;
  });
  return found;
}

Slot SimLauncher::find_checkpointed(Place place, FrameworkId framework, const Text& name) const {
  return checkpointed_.find(tag_of(place, framework, name), [&](Slot slot) {
    const Task& task = tasks_[slot];
    return task.framework == framework && task.info->name == name &&
           agents_[task.agent.value].place == place;
  });
}

void SimLauncher::check(NodeId node, const RunTask& run, CheckPurpose purpose) {
  if (guest_ != nullptr && guest_->check(node, run, purpose)) return;
  const Slot found = find(agents_[node.value], run.framework, run.task->name);
  if (found == kNoSlot || tasks_[found].ended) return;
  const std::int32_t value =
      check_value(run, purpose, troubles_->at(place_of(node), Trouble::FailChecks));
  loop_.post(node, TaskChecked{run.framework, run.task->name, purpose, value}, clock_.now());
}

void SimLauncher::recover(NodeId node, FrameworkId framework, const Text& name) {
  if (guest_ != nullptr && guest_->recover(node, framework, name)) return;
  const Time now = clock_.now();
  const Slot slot = find_checkpointed(agents_[node.value].place, framework, name);
  if (slot == kNoSlot) {
    return loop_.post(node, TaskEnded{framework, name, TaskState::Gone}, now);
  }
  Task& task = tasks_[slot];
  task.agent_alive = true;
  if (task.ended) return loop_.post(node, end_of(task), now);
  if (task.starts_ok) loop_.post(node, TaskStarted{framework, name}, std::max(now, task.started));
}

void SimLauncher::reap(NodeId node, FrameworkId framework, const Text& name) {
  if (guest_ != nullptr && guest_->reap(node, framework, name)) return;
  const Slot slot = find_checkpointed(agents_[node.value].place, framework, name);
  if (slot != kNoSlot && tasks_[slot].ended) release(slot);
}

void SimLauncher::kill(NodeId node, FrameworkId framework, const Text& name, Duration grace) {
  if (guest_ != nullptr && guest_->kill(node, framework, name)) return;
  kill_at(node, framework, name, grace, clock_.now());
}

void SimLauncher::kill_at(NodeId node, FrameworkId framework, const Text& name,
                          std::optional<Duration> grace, Time arrival) {
  CHECK(node.value < agents_.size());
  Agent& agent = agents_[node.value];
  const Slot found = find(agent, framework, name);
  if (found == kNoSlot) return;

  Task& task = tasks_[found];
  if (task.killed || task.ended || !task.starts_ok) return;
  const TaskScript script = script_of(*task.info);
  const Duration latency = kill_latency_.draw(kKill, agent.place.value, agent.kills++);
  const bool obeys = ends_by_itself(script) && !script.lingers;
  const Duration lasts = obeys ? latency : grace.value_or(task.info->kill_grace) + latency;
  Time dead = std::max(arrival + lasts, task.started);
  if (troubles_->any()) {
    fail_neighbour(found, clock_.now());
    dead = delayed_kill(agent.place, dead);
  }
  if (ends_by_itself(script) && task.started + script.runs <= dead) return;
  task.killed = true;
  agenda_.add(doer_, dead, found, ++task.mark);
}

void SimLauncher::due(std::uint64_t what, std::uint32_t mark, Time now) {
  if ((what & kAgentBit) != 0) return abandon_tasks({static_cast<std::uint32_t>(what)}, now);
  const auto slot = static_cast<Slot>(what);
  if (tasks_[slot].mark == mark) end(slot, now);
}

TaskEnded SimLauncher::end_of(const Task& task) {
  TaskEnded ended{.framework = task.framework, .task = task.info->name};
  if (task.killed) {
    ended.state = TaskState::Killed;
  } else if (task.ends_failed) {
    ended.state = TaskState::Failed;
  }
  if (!task.starts_ok) ended.reason = StatusReason::ContainerLaunchFailed;
  return ended;
}

void SimLauncher::end(Slot slot, Time now) {
  Task& task = tasks_[slot];
  TaskEnded ended = end_of(task);
  if (watch_ != nullptr) watch_->ended(run_of(task), ended.state, now);
  const Time reported_at =
      troubles_->any() ? delayed_report(agents_[task.agent.value].place, now) : now;
  if (task.agent_alive) loop_.post(task.agent, std::move(ended), reported_at);
  stop(task, now);
  if (!task.checkpointed) return release(slot);
  task.ended = true;
  ++task.mark;
}

void SimLauncher::prefetch(std::uint64_t what, int step) const {
  if ((what & kAgentBit) != 0) return;
  const Task& task = tasks_[static_cast<Slot>(what)];
  if (step == 0) return __builtin_prefetch(&task);
  if (!task.info) return;
  switch (step) {
    case 1:
      task.info.prefetch();
      return loop_.dispatcher().prefetch(task.agent);
    case 2:
      task.info->name.prefetch();
      return __builtin_prefetch(&agents_[task.agent.value]);
    default:
      return prefetch_report(task, step - 3);
  }
}

// Prefetches the memory that the agent needs to handle the task's TaskEnded event. The loop cannot
// do this itself, because it handles the event immediately after due() posts it.
void SimLauncher::prefetch_report(const Task& task, int step) const {
  if (!loop_.dispatcher().alive(task.agent)) return;
  prefetch_body_.value.framework = task.framework;
  prefetch_body_.value.task = task.info->name;
  Event event{Body::adopt(&prefetch_body_), {}, {}};
  loop_.dispatcher().prefetch(task.agent, event, step);
  static_cast<void>(event.body.release());
}

// Reports to the observer and to Usage that the task has released its resources.
void SimLauncher::stop(const Task& task, Time now) {
  if (watch_ != nullptr) watch_->gone(run_of(task), now);
  if (task.starts_ok) usage_.end(task.framework, *task.info->resources, task.started, now);
}

void SimLauncher::release(Slot slot) {
  Task& task = tasks_[slot];
  Agent& agent = agents_[task.agent.value];
  if (task.checkpointed) {
    checkpointed_.erase(tag_of(agent.place, task.framework, task.info->name), slot);
  }
  agent.tasks.drop();
  ++task.mark;
  ++task.generation;
  task.info = nullptr;
  free_.push_back(slot);
}

void SimLauncher::vanish(NodeId agent) {
  if (agent.value >= agents_.size()) return;
  if (guest_ != nullptr) guest_->vanish(place_of(agent));
  agents_[agent.value].tasks.for_each(is_live(), [&](Slot slot) {
    if (!tasks_[slot].ended) stop(tasks_[slot], clock_.now());
    release(slot);
  });
}

}  // namespace meseta
