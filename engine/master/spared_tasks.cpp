#include "engine/master/spared_tasks.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "engine/event/messages.hpp"
#include "engine/master/declared_services.hpp"
#include "engine/master/inverse_offers.hpp"

namespace meseta::master {

namespace {

// Returns the framework's drain delay. It reads `next` and not `info`, because a registry with an
// earlier encoding does not store the delay.
Duration drain_delay_of(const FrameworkRecord& framework) {
  return framework.next ? framework.next->drain_delay : Duration{};
}

// Returns, for each framework that has a drain delay and tasks on the draining agent, the time at
// which that delay expires.
std::map<FrameworkId, Time> drain_deadlines(const State& m, const AgentRecord& agent) {
  const auto& grace_max = m.registry.agent(agent.id)->drain->grace_max;
  std::map<FrameworkId, Time> deadlines;
  m.tasks.for_each(agent.tasks, [&](Slot task) {
    const FrameworkRecord& framework = m.frameworks[m.tasks[task].framework];
    const Duration delay = drain_delay_of(framework);
    if (delay <= Duration{} || is_terminal(m.tasks[task].state)) return;
    deadlines[framework.id] = agent.draining_since + std::min(delay, grace_max.value_or(delay));
  });
  return deadlines;
}

// Returns the time until which a drain spares the framework's tasks. Normally this is `deadline`.
// Without `grace_max`, it is kTimeMax if the agent runs an instance of a service with `at_least`,
// because the namespace then stops its instances itself when `at_least` allows it.
Time end_of_sparing(const State& m, const AgentRecord& agent, FrameworkId id, Time deadline) {
  if (m.registry.agent(agent.id)->drain->grace_max) return deadline;
  const Slot slot = m.frameworks.find(id);
  const FrameworkRecord& framework = m.frameworks[slot];
  if (!framework.services && agent.draining_since < m.elected)
    return std::max(deadline, m.elected + kDeclarationWait);
  m.tasks.for_each(agent.tasks, [&](Slot task) {
    const TaskRecord& record = m.tasks[task];
    if (record.framework != slot || is_terminal(record.state)) return;
    const DeclaredService* const service = declared_service(framework, record.name.view());
    if (service != nullptr && service->at_least > 0) deadline = kTimeMax;
  });
  return deadline;
}

// Kills each task that the drain does not spare with a separate KillTask. An agent with an earlier
// encoding cannot spare tasks, so the transport does not send it a Drain that spares any.
void kill_unspared(const State& m, const AgentRecord& agent, const Drain& drain, const Turn& turn) {
  m.tasks.for_each(agent.tasks, [&](Slot slot) {
    const TaskRecord& task = m.tasks[slot];
    const FrameworkId framework = m.frameworks[task.framework].id;
    if (is_terminal(task.state)) return;
    if (std::binary_search(drain.spared.begin(), drain.spared.end(), framework)) return;
    KillTask kill{.framework = framework, .task = task.info->name};
    if (drain.terms.grace_max) kill.grace = std::min(task.info->kill_grace, *drain.terms.grace_max);
    turn.out.send(agent.session, std::move(kill));
  });
}

}  // namespace

bool drains_can_spare(const State& m) {
  const auto& all = m.frameworks.ordered();
  return std::any_of(all.begin(), all.end(),
                     [&](Slot slot) { return drain_delay_of(m.frameworks[slot]) > Duration{}; });
}

void send_drain(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  Drain drain{*m.registry.agent(agent.id)->drain};
  Time next = kTimeMax;
  for (const auto& [framework, deadline] : drain_deadlines(m, agent)) {
    const Time end = end_of_sparing(m, agent, framework, deadline);
    if (end <= turn.now) continue;
    drain.spared.push_back(framework);
    next = std::min(next, end);
  }
  turn.out.send(agent.session, Drain(drain));
  if (drain.spared.empty()) return disarm_drain(m, slot, turn);
  kill_unspared(m, agent, drain, turn);
  if (next == kTimeMax) return disarm_drain(m, slot, turn);
  agent.drain_delay_armed = true;
  turn.arm(AlarmKind::Drain, agent.id.word(), next);
}

void on_drain_alarm(State& m, AgentId id, const Turn& turn) {
  const Slot slot = m.agents.find(id);
  if (slot == kNoSlot || !std::exchange(m.agents[slot].drain_delay_armed, false)) return;
  if (m.agents[slot].state == AgentState::Registered) send_drain(m, slot, turn);
}

void disarm_drain(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  if (std::exchange(agent.drain_delay_armed, false)) turn.disarm(AlarmKind::Drain, agent.id.word());
}

void send_agent_drain_offers(State& m, Slot agent, const Turn& turn) {
  for (const auto& [id, deadline] : drain_deadlines(m, m.agents[agent])) {
    const Slot framework = m.frameworks.find(id);
    if (!m.frameworks[framework].active()) continue;
    make_drain_offer(m, agent, framework, deadline, turn);
  }
}

void notify_of_drains(State& m, Slot framework, const Turn& turn) {
  if (drain_delay_of(m.frameworks[framework]) <= Duration{}) return;
  std::set<Slot> agents;
  m.tasks.for_each(m.frameworks[framework].tasks, [&](Slot task) {
    if (m.agents[m.tasks[task].agent].draining) agents.insert(m.tasks[task].agent);
  });
  for (const Slot agent : agents) {
    send_agent_drain_offers(m, agent, turn);
    // Send the drain again, because the framework's delay may have changed.
    if (m.agents[agent].state == AgentState::Registered) send_drain(m, agent, turn);
  }
}

}  // namespace meseta::master
