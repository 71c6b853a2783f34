#include "engine/master/lost_agents.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/master/agents.hpp"
#include "engine/master/leadership.hpp"

namespace meseta::master {

namespace {

void mark_lost(State& m, Slot slot, Time since, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  if (agent.state == AgentState::Condemned || agent.lost != 0) return;
  if (!m.lost.limiter) return give_up_agent(m, slot, since, turn);
  agent.lost = ++m.lost.numbers;
  m.lost.queue.emplace(agent.lost, LostAgents::Lost{agent.id, since});
  count_reached(m, slot);
  if (m.lost.queue.size() == 1) removal_due(m, turn);
}

// Marks the agent as suspect, or directly as lost if `handover_grace` is 0. `due` is when the agent
// would be lost without that grace period. `look` is when the master checks whether most other
// agents are lost too.
void mark_suspect(State& m, Slot slot, Time since, Time due, Time look, const Turn& turn) {
  if (m.options.handover_grace == Duration{}) return mark_lost(m, slot, since, turn);
  const AgentRecord& agent = m.agents[slot];
  if (agent.state == AgentState::Condemned || agent.lost != 0) return;
  const Time until = due + m.options.handover_grace;
  const auto earlier = m.lost.suspects.find(agent.id);
  if (earlier != m.lost.suspects.end() && earlier->second.until <= until) return;
  m.lost.suspects[agent.id] = {since, until};
  count_reached(m, slot);
  turn.arm(AlarmKind::Suspect, agent.id.word(), std::min(look, until));
}

void suspect_overdue(State& m, Slot slot, const Turn& turn) {
  mark_suspect(m, slot, turn.now - m.options.agent_reregister_timeout, turn.now, turn.now, turn);
}

bool too_many_missing(const State& m, std::size_t missing) {
  const auto slots = m.agents.ordered();
  const auto reachable = std::count_if(slots.begin(), slots.end(), [&](Slot slot) {
    return m.agents[slot].state != AgentState::Unreachable;
  });
  const std::uint64_t share = m.options.recovery_agent_removals_per_million;
  return missing > m.options.recovery_agent_removals_max ||
         missing * 1'000'000 > static_cast<std::uint64_t>(reachable) * share;
}

}  // namespace

std::uint32_t agents_known(const State& m) {
  return static_cast<std::uint32_t>(m.registry.agents().size() - m.registry.unreachable().size());
}

void count_reached(State& m, Slot slot) {
  AgentRecord& agent = m.agents[slot];
  m.lost.reachable_count -= agent.counted_reachable;
  agent.counted_reachable = agent.state == AgentState::Registered && agent.lost == 0 &&
                            !m.lost.suspects.contains(agent.id);
  m.lost.reachable_count += agent.counted_reachable;
}

std::uint32_t pings_until_silent(const MasterOptions& options) {
  const bool early = options.handover_grace > Duration{} && options.agent_pings_missed_max > 1;
  return options.agent_pings_missed_max - (early ? 1 : 0);
}

void on(State& m, const PeerSilent& report, const Turn& turn) {
  const Slot* const found = m.agents.by_node.find(report.peer);
  if (found == nullptr || !m.agents[*found].watched) return;
  const Time next_ping = turn.now + m.options.agent_ping_interval;
  const bool early = pings_until_silent(m.options) < m.options.agent_pings_missed_max;
  mark_suspect(m, *found, report.since, early ? next_ping : turn.now, next_ping, turn);
}

void on(State& m, const PeerBack& report, const Turn& turn) {
  const Slot* const found = m.agents.by_node.find(report.peer);
  if (found == nullptr) return;
  // An agent whose reregistration timeout has expired stays lost, even if it answers pings again.
  const AgentRecord& agent = m.agents[*found];
  if (agent.session.valid() || agent.armed) spare(m, *found, turn);
}

void agent_overdue(State& m, AgentId id, const Turn& turn) {
  const Slot slot = m.agents.find(id);
  if (slot == kNoSlot) return;
  m.agents[slot].armed = false;
  suspect_overdue(m, slot, turn);
}

void election_overdue(State& m, const Turn& turn) {
  m.election_armed = false;
  std::vector<Slot> missing;
  for (const Slot slot : m.agents.ordered()) {
    // Skip agents that have contacted this leader, because they have their own alarms.
    const AgentRecord& agent = m.agents[slot];
    if (agent.state == AgentState::Awaited && !agent.armed) missing.push_back(slot);
  }
  if (too_many_missing(m, missing.size())) {
    ++m.stats.recoveries_given_up;
    return resign(m, turn);
  }
  for (const Slot slot : missing) suspect_overdue(m, slot, turn);
}

void stop_awaiting(State& m, const Turn& turn) {
  if (!m.election_armed || m.agents_awaited > 0) return;
  m.election_armed = false;
  turn.disarm(AlarmKind::Election, 0);
}

void on_suspect_alarm(State& m, AgentId id, const Turn& turn) {
  const auto found = m.lost.suspects.find(id);
  if (found == m.lost.suspects.end()) return;
  const auto [since, until] = found->second;
  if (turn.now < until && 2 * m.lost.reachable_count < agents_known(m)) {
    return turn.arm(AlarmKind::Suspect, id.word(), until);
  }
  m.lost.suspects.erase(found);
  mark_lost(m, m.agents.find(id), since, turn);
}

void removal_due(State& m, const Turn& turn) {
  while (!m.lost.queue.empty()) {
    const Time next = m.lost.limiter->earliest(turn.now);
    if (next > turn.now) return turn.arm(AlarmKind::LostAgent, 0, next);
    m.lost.limiter->acquire(turn.now);
    const LostAgents::Lost lost = m.lost.queue.extract(m.lost.queue.begin()).mapped();
    const Slot slot = m.agents.find(lost.agent);
    m.agents[slot].lost = 0;
    give_up_agent(m, slot, lost.since, turn);
  }
}

void spare(State& m, Slot slot, const Turn& turn) {
  const std::uint32_t lost = std::exchange(m.agents[slot].lost, 0);
  const AgentId id = m.agents[slot].id;
  if (m.lost.suspects.erase(id) > 0) turn.disarm(AlarmKind::Suspect, id.word());
  count_reached(m, slot);
  if (lost == 0) return;
  m.lost.queue.erase(lost);
  if (m.lost.queue.empty()) turn.disarm(AlarmKind::LostAgent, 0);
}

}  // namespace meseta::master
