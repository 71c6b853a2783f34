#include "engine/master/leadership.hpp"

#include <memory>
#include <utility>
#include <variant>

#include "engine/base/check.hpp"
#include "engine/base/probe.hpp"
#include "engine/master/agent_calls.hpp"
#include "engine/master/agents.hpp"
#include "engine/master/call_limits.hpp"
#include "engine/master/framework_removal.hpp"
#include "engine/master/frameworks.hpp"
#include "engine/master/maintenance.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/preemption/preemption_state.hpp"
#include "engine/master/preemption/rounds.hpp"
#include "engine/master/quota_calls.hpp"
#include "engine/master/quota_recovery.hpp"
#include "engine/master/registration.hpp"

namespace meseta::master {

namespace {

// This overload catches the record types of agents and frameworks, which a master never writes.
template <class Fact>
void on_durable(State&, const Fact&, const Turn&) {
  CHECK(false);
}

// Ends all sessions, watches and alarms, and resets the state.
void step_down(State& m, const Turn& turn) {
  for (const Slot slot : m.agents.ordered()) {
    disarm_agent(m, slot, turn);
    const AgentRecord& agent = m.agents[slot];
    if (agent.watched) turn.out.unwatch(agent.node);
    if (agent.session.valid()) turn.out.close(agent.session);
  }
  for (const Slot slot : m.frameworks.ordered()) {
    disarm_framework(m, slot, turn);
    const FrameworkRecord& framework = m.frameworks[slot];
    if (framework.session.valid()) turn.out.close(framework.session);
  }
  if (m.run_armed != kTimeMax) turn.disarm(AlarmKind::Run, 0);
  if (m.offers_armed != kTimeMax) turn.disarm(AlarmKind::Offers, 0);
  if (m.calls_armed != kTimeMax) turn.disarm(AlarmKind::Calls, 0);
  if (m.election_armed) turn.disarm(AlarmKind::Election, 0);
  if (m.agents_wanted > 0) turn.disarm(AlarmKind::Recovery, 0);
  if (m.preemption && m.preemption->armed != kTimeMax) turn.disarm(AlarmKind::Preemption, 0);
  hang_up(m, turn);

  State fresh(m.options);
  fresh.stats = m.stats;
  fresh.stats.tasks = {};
  fresh.epoch = m.epoch;
  fresh.tickets = m.tickets;
  m = std::move(fresh);
}

void recover_agents(State& m, const Turn& turn) {
  for (const auto& [id, known] : m.registry.agents()) {
    const Slot slot = m.agents.make({.id = id, .info = known.info});
    enter(m, slot, known.reachable ? AgentState::Awaited : AgentState::Unreachable);
    m.agents[slot].given_up = !known.reachable;
    if (known.reachable) m.allocator->await_agent(id, known.info->resources);
    recover_wishes(m, slot, turn);
  }
  if (m.agents_awaited == 0) return;
  m.election_armed = true;
  turn.arm(AlarmKind::Election, 0, turn.now + m.options.agent_reregister_timeout);
}

}  // namespace

void on(State& m, const Elected& report, const Turn& turn) {
  if (report.epoch <= m.epoch) return;
  if (m.leading) step_down(m, turn);
  m.leading = true;
  m.epoch = report.epoch;
  m.elected = turn.now;
  m.cluster = report.cluster;
  m.plain_ids = report.plain_ids;
  m.offers = OfferTable(m.epoch);
  m.inverse_offers = InverseOfferTable(m.epoch);
  m.operations = OperationTable(m.epoch);
  for (const Record& record : report.records) m.registry.apply(record);
  m.allocator = make_allocator(m.options.allocator, m.registry, turn.now);
  m.limiter = make_limiter(m, turn.now);
  if (m.options.preemption.enabled) begin_preemption(m, turn.now);
  recover_agents(m, turn);
  await_agents(m, turn);
  recover_frameworks(m, turn);
  recover_maintenance(m, turn);
}

void on(State& m, const Deposed&, const Turn& turn) {
  if (!m.leading) return;
  PROBE("master: deposed");
  step_down(m, turn);
}

std::uint64_t persist(State& m, Record record, const Turn& turn) {
  const std::uint64_t ticket = ++m.tickets;
  turn.out.persist(ticket, record);
  m.staged.emplace(ticket, std::move(record));
  return ticket;
}

void on(State& m, const Stored& report, const Turn& turn) {
  // Apply all staged records up to this ticket. A confirmation from before the latest election
  // matches no staged record, and so has no effect.
  while (!m.staged.empty() && m.staged.begin()->first <= report.ticket) {
    const auto staged = m.staged.extract(m.staged.begin());
    const Record& record = staged.mapped();
    m.registry.apply(record);
    std::visit([&](const auto& fact) { on_durable(m, fact, turn); }, record);
    answer_call(m, staged.key(), turn);
  }
}

void on(State& m, const StoreFailed& report, const Turn& turn) {
  if (!m.leading || !m.staged.contains(report.ticket)) return;
  PROBE("master: resigned, as the registry refused a record");
  resign(m, turn);
}

void resign(State& m, const Turn& turn) {
  turn.out.step_down();
  step_down(m, turn);
}

}  // namespace meseta::master
