#include "engine/master/maintenance.hpp"

#include <map>
#include <utility>
#include <vector>

#include "engine/master/agents.hpp"
#include "engine/master/inverse_offers.hpp"
#include "engine/master/lost_agents.hpp"
#include "engine/master/maintenance_check.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operator_calls.hpp"

namespace meseta::master {

namespace {

template <class Call>
void stage_maintenance(State& m, const Call& call, const Turn& turn) {
  auto record = check(call, m.maintenance.staged, m.options);
  if (!record) return refuse_call(m, call.call, record.error().message, turn);
  m.maintenance.staged.apply(*record);
  persist_call(m, call.call, *std::move(record), turn);
}

void index_schedule(State& m) {
  m.maintenance.scheduled = {};
  const std::vector<MaintenanceWindow>& schedule = m.registry.maintenance().schedule();
  for (std::uint32_t i = 0; i < schedule.size(); ++i) {
    for (const Machine& machine : schedule[i].machines) m.maintenance.scheduled.add(machine, i);
  }
}

void index_down(State& m) {
  m.maintenance.down = {};
  for (const Machine& machine : m.registry.maintenance().down()) m.maintenance.down.add(machine, 0);
}

Unavailability planned_for(const State& m, Slot agent) {
  const auto place = m.maintenance.scheduled.find(*m.agents[agent].info);
  if (!place) return {};
  return m.registry.maintenance().schedule()[*place].unavailability;
}

std::vector<AgentUse> uses_of_agent(const State& m, Slot agent) {
  std::map<FrameworkId, Resources> uses;
  m.tasks.for_each(m.agents[agent].tasks, [&](Slot task) {
    const TaskRecord& record = m.tasks[task];
    if (is_terminal(record.state)) return;
    uses[m.frameworks[record.framework].id] += *record.info->resources;
  });
  for (Slot slot = m.agents[agent].executors.first; slot != kNoSlot;
       slot = m.executors[slot].of_agent.next) {
    const ExecutorRecord& executor = m.executors[slot];
    uses[m.frameworks[executor.framework].id] += executor.info->resources;
  }
  std::vector<AgentUse> list;
  list.reserve(uses.size());
  for (const auto& [framework, resources] : uses) list.push_back({framework, resources});
  return list;
}

// Applies a changed maintenance schedule. The offers of each agent whose planned downtime has
// changed are rescinded, so that new offers show the new downtime.
void schedule_agents(State& m, const Turn& turn) {
  index_schedule(m);
  std::vector<Slot> changed;
  for (const Slot agent : m.agents.ordered()) {
    const AgentRecord& record = m.agents[agent];
    if (record.accounted && record.unavailability != planned_for(m, agent)) {
      changed.push_back(agent);
    }
  }
  rescind_offers_of_agents(m, changed, turn);
  rescind_inverse_offers_of_agents(m, changed, turn);
  for (const Slot agent : changed) schedule_agent(m, agent);
}

// Shuts down the agents on machines that are down. An agent whose record is still being stored is
// checked later, when the record is durable.
void remove_agents_that_are_down(State& m, const Turn& turn) {
  index_down(m);
  const std::vector<Slot> agents(m.agents.ordered().begin(), m.agents.ordered().end());
  for (const Slot agent : agents) {
    const AgentRecord& record = m.agents[agent];
    const bool there = record.state == AgentState::Registered ||
                       record.state == AgentState::Disconnected ||
                       record.state == AgentState::Awaited;
    if (there && machine_is_down(m, *record.info)) shut_down_agent(m, agent, kMachineIsDown, turn);
  }
}

}  // namespace

void on(State& m, const UpdateMaintenance& call, const Turn& turn) {
  stage_maintenance(m, call, turn);
}
void on(State& m, const StartMaintenance& call, const Turn& turn) {
  stage_maintenance(m, call, turn);
}
void on(State& m, const StopMaintenance& call, const Turn& turn) {
  stage_maintenance(m, call, turn);
}

void on_durable(State& m, const MaintenanceScheduled&, const Turn& turn) {
  schedule_agents(m, turn);
}

void on_durable(State& m, const MachinesDown&, const Turn& turn) {
  remove_agents_that_are_down(m, turn);
}

void on_durable(State& m, const MachinesUp&, const Turn& turn) {
  index_down(m);
  schedule_agents(m, turn);
}

void recover_maintenance(State& m, const Turn& turn) {
  m.maintenance.staged = m.registry.maintenance();
  index_schedule(m);
  remove_agents_that_are_down(m, turn);
  stop_awaiting(m, turn);
}

bool machine_is_down(const State& m, const AgentInfo& agent) {
  return m.maintenance.down.find(agent).has_value();
}

void schedule_agent(State& m, Slot agent) {
  AgentRecord& record = m.agents[agent];
  const Unavailability planned = planned_for(m, agent);
  if (record.unavailability == planned) return;
  record.unavailability = planned;
  m.maintenance.answers.erase(record.id);
  if (planned.empty()) return m.allocator->end_maintenance(record.id);
  m.allocator->begin_maintenance(record.id, uses_of_agent(m, agent));
}

}  // namespace meseta::master
