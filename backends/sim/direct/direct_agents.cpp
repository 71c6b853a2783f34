#include "backends/sim/direct/direct_agents.hpp"

#include <algorithm>

#include "backends/sim/sim_launcher.hpp"
#include "engine/base/check.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

namespace {

constexpr Site kToAgent{"direct.to_agent"};
constexpr Site kFromAgent{"direct.from_agent"};
constexpr Site kDirectStart{"direct.start"};
constexpr Site kDirectKill{"direct.kill"};

}  // namespace

DirectAgents::DirectAgents(DirectSteps& steps, Usage& usage, Checkers& checkers,
                           const Choices& choices, const Distribution& latency,
                           std::uint32_t frameworks)
    : steps_(steps),
      usage_(usage),
      checkers_(checkers),
      latency_(latency, choices),
      start_(SimLauncher::Options{}.start, choices),
      kill_latency_(SimLauncher::Options{}.kill_latency, choices),
      frameworks_(frameworks) {}

void DirectAgents::join(NodeId agent, Place place) {
  if (agent.value >= agents_.size()) agents_.resize(agent.value + std::size_t{1});
  if (!rosters_.empty()) rosters_.resize(agents_.size());
  agents_[agent.value] = {.place = place, .up = true};
}

void DirectAgents::vanish(NodeId agent, Time now, const std::function<void(const Task&)>& lost) {
  if (!up(agent)) return;
  agents_[agent.value].up = false;
  roster_of(agent).for_each(is_live(), [&](std::uint32_t slot) {
    const Task& task = tasks_[slot];
    if (!task.over) stop(run_of(task), now);
    lost(task);
    remove({slot, task.generation});
  });
}

Duration DirectAgents::round_trip(const Agent& agent) const {
  return latency_.draw(kToAgent, agent.place.value, agent.messages) +
         latency_.draw(kFromAgent, agent.place.value, agent.messages);
}

Time DirectAgents::launch(const Launch& launch, std::span<const Ref<TaskInfo>> tasks, Time now) {
  Agent& agent = agents_[launch.agent.value];
  ++agent.messages;
  const Time started = now + launch.delay + round_trip(agent) +
                       start_.draw(kDirectStart, agent.place.value, agent.messages);
  Framework& framework = frameworks_[launch.framework];
  framework.id = launch.id;
  framework.tasks += static_cast<std::uint32_t>(tasks.size());
  Slot group = kNoSlot;
  for (const Ref<TaskInfo>& info : tasks) {
    const bool alike = framework.prototype && are_alike(*framework.prototype, *info);
    if (!alike) framework.prototype = info;
    if (!alike || group == kNoSlot) {
      group = groups_.make({.prototype = framework.prototype,
                            .started = started,
                            .agent = info->agent,
                            .node = launch.agent,
                            .place = agent.place,
                            .framework = launch.framework});
    }
    add_task(launch, group, *info, now);
  }
  return started;
}

void DirectAgents::add_task(const Launch& launch, Slot group, const TaskInfo& info, Time now) {
  using End = TaskScript::Outcome;
  const std::optional<TaskScript> script = decode_task_script(info.payload);
  // Every task of a scenario's workload has a script, and no such script makes the launch fail.
  CHECK(script && script->outcome != End::LaunchFail);
  const bool ends = script->outcome == End::Finish || script->outcome == End::Fail;
  if (free_ == kNoTask) {
    // This also ensures that group numbers fit into kGroupBits, because there are never more groups
    // than tasks.
    CHECK(tasks_.size() < kNoTask);
    free_slot(tasks_.add());
  }
  const std::uint32_t slot = free_;
  Task& task = tasks_[slot];
  free_ = task.group;
  task = {.name = info.name,
          .generation = task.generation,
          .group = group & kNoTask,
          .recorded = launch.recorded,
          .awaited = ends,
          .fails = script->outcome == End::Fail,
          .stops_promptly = ends && !script->lingers};
  if (!rosters_.empty()) rosters_[launch.agent.value].add({slot, task.generation}, is_live());
  Group& shared = groups_[group];
  ++shared.tasks;
  checkers_.launched({shared.place, shared.node, launch.id, info, true, shared.started}, now);
  usage_.begin(launch.id, *info.resources, shared.started, now);
  if (ends) ends_.add(shared.started + script->runs, slot);
}

// If the task ends by itself before the kill takes effect, its own end is reported and the kill has
// no effect.
void DirectAgents::kill(DirectTaskId id, std::optional<Duration> grace, Time now) {
  Task& task = tasks_[id.slot];
  if (task.killed || task.over) return;
  task.killed = true;
  const Group& group = group_of(task);
  Agent& agent = agents_[group.node.value];
  ++agent.messages;
  Time dead =
      now + round_trip(agent) + kill_latency_.draw(kDirectKill, agent.place.value, agent.messages);
  if (!task.stops_promptly) dead = dead + grace.value_or(group.prototype->kill_grace);
  steps_.add(std::max(dead, group.started), DirectStep::Kind::Death, id, TaskState::Killed);
}

std::optional<DirectTaskId> DirectAgents::take_end() {
  const std::uint32_t slot = ends_.pop();
  Task& task = tasks_[slot];
  task.awaited = false;
  if (!task.name.empty()) return DirectTaskId{slot, task.generation};
  free_slot(slot);
  return std::nullopt;
}

LaunchWatch::Run DirectAgents::run_of(const Task& task) {
  const Group& group = group_of(task);
  scratch_info_.name = task.name;
  scratch_info_.agent = group.agent;
  scratch_info_.resources = group.prototype->resources;
  return {group.place,   group.node, frameworks_[group.framework].id,
          scratch_info_, true,       group.started};
}

void DirectAgents::end(Task& task, TaskState state, Time now) {
  task.over = true;
  const LaunchWatch::Run run = run_of(task);
  checkers_.ended(run, state, now);
  stop(run, now);
}

void DirectAgents::stop(const LaunchWatch::Run& run, Time now) {
  checkers_.gone(run, now);
  usage_.end(run.framework, *run.task.resources, run.started, now);
}

void DirectAgents::remove(DirectTaskId id) {
  Task& task = tasks_[id.slot];
  Group& group = groups_[task.group];
  if (!rosters_.empty()) rosters_[group.node.value].drop();
  --frameworks_[group.framework].tasks;
  if (--group.tasks == 0) groups_.release(task.group);
  ++task.generation;
  task.name = {};
  if (!task.awaited) free_slot(id.slot);
}

Roster& DirectAgents::roster_of(NodeId agent) {
  if (rosters_.empty()) {
    rosters_.resize(agents_.size());
    for (std::uint32_t slot = 0; slot < tasks_.size(); ++slot) {
      const Task& task = tasks_[slot];
      if (task.name.empty()) continue;
      rosters_[group_of(task).node.value].add({slot, task.generation}, is_live());
    }
  }
  return rosters_[agent.value];
}

std::optional<DirectTaskId> DirectAgents::find(NodeId agent, FrameworkId framework,
                                               const Text& name) {
  std::optional<DirectTaskId> found;
  if (!up(agent)) return found;
  roster_of(agent).for_each(is_live(), [&](std::uint32_t slot) {
    const Task& task = tasks_[slot];
    if (task.name != name || frameworks_[group_of(task).framework].id != framework) return;
    found = {slot, task.generation};
  });
  return found;
}

}  // namespace meseta
