#include "engine/master/agent_calls.hpp"

#include <algorithm>
#include <string>
#include <utility>

#include "engine/event/registration_messages.hpp"
#include "engine/master/inverse_offers.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/spared_tasks.hpp"

namespace meseta::master {

namespace {

// Returns an error if the agent is not in the registry.
Result<void> check_agent(const State& m, AgentId agent) {
  if (m.registry.agent(agent) != nullptr) return {};
  if (!agent.valid()) return refuse("agent: missing; expected the id of an agent");
  return refuse("agent: " + to_string(agent) +
                (m.registry.gone(agent) ? " is marked gone" : " is unknown"));
}

template <class Fact, class Call>
void stage_agent_call(State& m, const Call& call, Fact record, const Turn& turn) {
  if (const auto valid = check_agent(m, call.agent); !valid) {
    return refuse_call(m, call.call, valid.error().message, turn);
  }
  persist_call(m, call.call, std::move(record), turn);
}

void stop_offering(State& m, Slot slot, const Turn& turn) {
  // An agent that is not registered gets no offers anyway.
  if (m.agents[slot].state != AgentState::Registered) return;
  rescind_offers_of_agents(m, {&slot, 1}, turn);
  rescind_inverse_offers_of_agents(m, {&slot, 1}, turn);
  m.allocator->deactivate_agent(m.agents[slot].id);
}

// Returns the time at which the agent's drain began. The result is capped at `now`, because the
// clock of an earlier leader may have been ahead.
Time start_of_drain(const Registry::Agent& known, Time now) {
  return known.draining_since == Time{} ? now : std::min(known.draining_since, now);
}

}  // namespace

void on(State& m, const DeactivateAgent& call, const Turn& turn) {
  stage_agent_call(m, call, AgentDeactivated{call.agent}, turn);
}

void on(State& m, const ReactivateAgent& call, const Turn& turn) {
  stage_agent_call(m, call, AgentReactivated{call.agent}, turn);
}

void on(State& m, const DrainAgent& call, const Turn& turn) {
  if (call.terms.grace_max && *call.terms.grace_max < Duration{}) {
    return refuse_call(m, call.call, "max_grace_period: negative; expected 0 or more", turn);
  }
  const Time since = drains_can_spare(m) ? turn.now : Time{};
  stage_agent_call(m, call, AgentDraining{call.agent, call.terms, since}, turn);
}

void on(State& m, const MarkAgentGone& call, const Turn& turn) {
  if (m.registry.gone(call.agent)) return reply(turn, turn.event.session, call.call, {});
  stage_agent_call(m, call, AgentGone{call.agent}, turn);
}

void on_durable(State& m, const AgentDeactivated& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  if (slot != kNoSlot) stop_offering(m, slot, turn);
}

void on_durable(State& m, const AgentReactivated& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  if (slot == kNoSlot) return;
  AgentRecord& agent = m.agents[slot];
  agent.draining = false;
  disarm_drain(m, slot, turn);
  rescind_drain_offers(m, slot, turn);
  if (agent.state != AgentState::Registered) return;
  // Send this even if the drain has finished, because a drained agent refuses tasks until it gets
  // this message.
  turn.out.send(agent.session, Drain{.over = true});
  m.allocator->activate_agent(agent.id, turn.now);
}

void on_durable(State& m, const AgentDraining& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  if (slot == kNoSlot) return;
  const Registry::Agent* const known = m.registry.agent(record.agent);
  if (known == nullptr) return;
  if (!std::exchange(m.agents[slot].draining, true)) {
    m.agents[slot].draining_since = start_of_drain(*known, turn.now);
  }
  // This must happen before stop_offering() rescinds the inverse offers for maintenance.
  send_agent_drain_offers(m, slot, turn);
  stop_offering(m, slot, turn);
  if (m.agents[slot].state != AgentState::Registered) return;
  drain_again(m, slot, turn);
}

void on_durable(State& m, const AgentDrained& record, const Turn& turn) {
  // The agent may have been reactivated while the record was being stored.
  const Registry::Agent* const known = m.registry.agent(record.agent);
  if (known == nullptr || !known->drained) return;
  if (known->drain->mark_gone) persist(m, AgentGone{record.agent}, turn);
}

void recover_wishes(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  const Registry::Agent& known = *m.registry.agent(agent.id);
  agent.draining = known.drain && !known.drained;
  agent.draining_since = start_of_drain(known, turn.now);
  // The previous leader finished the drain, but did not get to mark the agent as gone.
  if (known.drained && known.drain->mark_gone) persist(m, AgentGone{agent.id}, turn);
}

void drain_again(State& m, Slot slot, const Turn& turn) {
  if (!m.agents[slot].draining) return;
  send_agent_drain_offers(m, slot, turn);
  send_drain(m, slot, turn);
  check_drained(m, slot, turn);
}

void check_drained(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  if (!agent.draining || agent.state != AgentState::Registered) return;
  if (!agent.tasks.empty() || !agent.operations.empty()) return;
  agent.draining = false;
  disarm_drain(m, slot, turn);
  persist(m, AgentDrained{agent.id}, turn);
}

}  // namespace meseta::master
