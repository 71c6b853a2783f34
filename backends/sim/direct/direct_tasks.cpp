// This file has the functions of DirectSimulation that follow a task from its launch to its end.
#include <utility>

#include "backends/sim/direct/direct_simulation.hpp"
#include "backends/sim/direct/unrecorded_tasks.hpp"
#include "engine/base/prefetch.hpp"
#include "engine/master/dispatch.hpp"

namespace meseta {

namespace {

// Returns the tasks of an Accept call that launch_unrecorded() has handled. Such a call always
// consists of a single Launch operation.
const std::vector<Ref<TaskInfo>>& tasks_of_launch(const Body& accept) {
  return std::get<Operation::Launch>(accept.as<Accept>().operations.front().content).tasks;
}

}  // namespace

// Tries to launch the tasks of an ACCEPT call without records in the master, and returns true on
// success. If it returns false, the master must handle the call in the normal way.
bool DirectSimulation::accept(Framework& framework, const Event& event) {
  master::State& m = leader();
  const master::Peer* const peer = m.sessions.find(event.session);
  if (peer == nullptr || !m.frameworks[peer->slot].served()) return false;
  const AgentRecord* const agent = agent_of_offers(m, event.as<Accept>(), peer->slot);
  if (agent == nullptr || !agents_.up(agent->node)) return false;
  agents_.prefetch(agent->node);
  const Time now = clock_.now();
  const master::Turn turn{event, clock_.local(master_, now), master_out_};
  if (!launch_unrecorded(m, event.as<Accept>(), peer->slot, turn, launched_)) return false;
  master::arm_alarms(m, turn);
  conclude(master_, event, turn.now, master_out_);

  framework.id = m.frameworks[peer->slot].id;
  const std::uint32_t index = nodes_[framework.node.value].index;
  const Time started = agents_.launch(
      {.agent = agent->node, .framework = index, .id = framework.id, .delay = owed_by(framework)},
      launched_, now);
  steps_.add(started, Step::Start, agent->node, event.body, event.session);
  loop_.count_sent(kind_of<RunTask>, launched_.size());
  costs_.charge_send(master_, kind_of<RunTask>, std::ssize(launched_), now);
  launched_.clear();
  return true;
}

// Returns an extra delay for a launch that was caused by one of the framework's first calls. Those
// calls took only their own latency, so the latency of the update that answers them must still be
// added.
Duration DirectSimulation::owed_by(const Framework& framework) const {
  return !carries_all_ && clock_.now() <= framework.carried_arrival ? mean_latency_ : Duration{};
}

void DirectSimulation::run_task(NodeId agent, const Body& message) {
  const Time now = clock_.now();
  costs_.charge_send(master_, message, now);
  if (!agents_.up(agent)) return;
  const RunTask& run = message.as<RunTask>();
  const std::uint32_t index = *census_.find(run.framework);
  frameworks_[index].id = run.framework;
  const Time started = agents_.launch({.agent = agent,
                                       .framework = index,
                                       .id = run.framework,
                                       .delay = owed_by(frameworks_[index]),
                                       .recorded = true},
                                      {&run.task, 1}, now);
  steps_.add(started, Step::Start, agent, message, SessionId{});
}

// A preempted task is reported as killed. The master converts that state to TASK_GONE, as it does
// for agents of earlier releases.
void DirectSimulation::kill_task(NodeId agent, const KillTask& kill) {
  const auto id = agents_.find(agent, kill.framework, kill.task);
  if (id) agents_.kill(*id, kill.preemption ? kill.preemption->grace : kill.grace, clock_.now());
}

void DirectSimulation::record_victim(const Framework& framework, const Kill& kill) {
  const master::State& m = leader();
  CHECK(kill.agent.valid());  // The policies of scenarios always name the agent in a Kill call.
  const Slot agent = m.agents.find(kill.agent);
  if (agent == kNoSlot) return;
  const auto id = agents_.find(m.agents[agent].node, framework.id, kill.task);
  if (!id) return;
  DirectAgents::Task& task = *agents_.find(*id);
  record(task);
  task.recorded = true;
}

void DirectSimulation::record(const DirectAgents::Task& task) {
  if (task.recorded) return;
  const DirectAgents::Group& group = agents_.group_of(task);
  TaskInfo info = *group.prototype;
  info.name = task.name;
  info.agent = group.agent;
  record_task(leader(), frameworks_[group.framework].id, std::move(info));
}

// Gives the master a record of each task of the lost agent. The master then notices the loss as in
// full detail, and notifies the frameworks.
void DirectSimulation::vanish(NodeId agent) {
  catch_up();
  agents_.vanish(agent, clock_.now(), [this](const DirectAgents::Task& task) { record(task); });
}

void DirectSimulation::start(NodeId agent, SessionId session, Body launch) {
  if (!agents_.up(agent)) return;
  const std::int64_t tasks = launch.is<RunTask>() ? 1 : std::ssize(tasks_of_launch(launch));
  const auto read = costs_.charge_updates(master_, TaskState::Running, tasks, clock_.now());
  if (read) return steps_.add(*read, Step::Started, agent, std::move(launch), session);
  report_start(agent, session, launch);
}

void DirectSimulation::report_start(NodeId agent, SessionId session, const Body& launch) {
  if (!agents_.up(agent)) return;
  if (launch.is<RunTask>()) {
    const RunTask& run = launch.as<RunTask>();
    describe(update_.node.value.status, run.framework, agent, run.task->agent, run.task->name,
             TaskState::Running);
    return update_master(agent);
  }
  Framework& framework = framework_at(loop_.peer(session, master_));
  for (const Ref<TaskInfo>& task : tasks_of_launch(launch)) {
    describe(forward_.node.value.status, framework.id, agent, task->agent, task->name,
             TaskState::Running);
    update_framework(framework);
  }
}

// Prefetches the data of the tasks that will end next. Tasks end in random order, so their data are
// not in the cache. The prefetching works in stages, and each stage follows the pointers that an
// earlier call has loaded.
void DirectSimulation::prefetch_ends() {
  constexpr std::size_t kStride = 3;
  const DirectAgents::Task* const last = agents_.peek_end(4 * kStride);
  if (last == nullptr) return;
  __builtin_prefetch(last);
  __builtin_prefetch(&agents_.group_of(*agents_.peek_end(3 * kStride)));
  const Allocator& allocator = *leader().allocator;
  for (const int step : {0, 1}) {
    const DirectAgents::Task& task = *agents_.peek_end((2 - step) * kStride);
    if (task.name.empty()) continue;
    const DirectAgents::Group& group = agents_.group_of(task);
    const Framework& framework = frameworks_[group.framework];
    allocator.prefetch(framework.id, step);
    framework.policy->prefetch(task.name, step + 1);
    if (step == 1) {
      __builtin_prefetch(&*group.prototype->resources);
      continue;
    }
    allocator.prefetch(group.agent);
    agents_.prefetch(group);
    prefetch_lines(nodes_[framework.node.value].component, sizeof(Driver));
  }
}

void DirectSimulation::take_end() {
  prefetch_ends();
  const std::optional<DirectTaskId> id = agents_.take_end();
  if (id) end(*id, agents_.find(*id)->fails ? TaskState::Failed : TaskState::Finished);
}

void DirectSimulation::end(DirectTaskId id, TaskState state) {
  DirectAgents::Task* const task = agents_.find(id);
  if (task == nullptr || task->over) return;
  agents_.end(*task, state, clock_.now());
  // An agent sends no further update about a task until the update about the task's start is
  // acknowledged, which takes four network latencies.
  const Time free = agents_.group_of(*task).started + mean_latency_ * 4;
  if (free > clock_.now()) return steps_.add(free, Step::Report, id, state);
  send_end(id, state);
}

void DirectSimulation::send_end(DirectTaskId id, TaskState state) {
  const auto read = costs_.charge_updates(master_, state, 1, clock_.now());
  if (read) return steps_.add(*read, Step::Ended, id, state);
  report_end(id, state);
}

void DirectSimulation::report_end(DirectTaskId id, TaskState state) {
  const DirectAgents::Task* const task = agents_.find(id);
  if (task == nullptr) return;
  const DirectAgents::Group& group = agents_.group_of(*task);
  Framework& framework = frameworks_[group.framework];
  const NodeId agent = group.node;
  StatusUpdate& status = task->recorded ? update_.node.value.status : forward_.node.value.status;
  describe(status, framework.id, agent, group.agent, task->name, state);
  if (task->recorded) {
    agents_.remove(id);
    return update_master(agent);
  }
  master::State& m = leader();
  const Time now = clock_.local(master_, clock_.now());
  m.allocator->release(framework.id, framework.role, group.agent, *group.prototype->resources, now);
  agents_.remove(id);
  master::arm_alarms(m, {Event{}, now, master_out_});
  if (!master_out_.wants().empty()) {
    loop_.execute(master_, master_out_.wants());
    master_out_.clear();
  }
  update_framework(framework);
}

void DirectSimulation::describe(StatusUpdate& status, FrameworkId framework, NodeId node,
                                AgentId agent, const Text& task, TaskState state) const {
  status.framework = framework;
  status.agent = agent;
  status.task = task;
  status.timestamp = clock_.local(node, clock_.now());
  status.state = status.latest_state = state;
  status.source = StatusSource::Executor;
}

void DirectSimulation::update_master(NodeId agent) {
  const StatusUpdate& status = update_.node.value.status;
  const master::State& m = leader();
  const Slot slot = m.agents.find(status.agent);
  if (slot == kNoSlot) return;
  call(master_, {update_.body(), m.agents[slot].session, agent});
}

void DirectSimulation::update_framework(Framework& framework) {
  const UpdateForward& update = forward_.node.value;
  loop_.count_sent(kind_of<UpdateForward>, 1);
  if (carries_all_) {
    return carry(master_, framework, framework.session, loop_.dispatcher().bodies().make(update));
  }
  costs_.charge_send(master_, kind_of<UpdateForward>, 1, clock_.now());
  if (framework.in_flight > 0) {
    return send_to_framework(framework, framework.session, loop_.dispatcher().bodies().make(update),
                             {});
  }
  call(framework.node, {forward_.body(), framework.session, master_});
}

}  // namespace meseta
