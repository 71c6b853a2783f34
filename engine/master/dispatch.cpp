#include "engine/master/dispatch.hpp"

#include <optional>

#include "engine/event/kind.hpp"
#include "engine/master/accept.hpp"
#include "engine/master/agent_calls.hpp"
#include "engine/master/agents.hpp"
#include "engine/master/allotments.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/call_limits.hpp"
#include "engine/master/declared_services.hpp"
#include "engine/master/demands.hpp"
#include "engine/master/executors.hpp"
#include "engine/master/framework_removal.hpp"
#include "engine/master/frameworks.hpp"
#include "engine/master/inverse_offers.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/lost_agents.hpp"
#include "engine/master/maintenance.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operate_on_agent.hpp"
#include "engine/master/operations.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/oversubscription.hpp"
#include "engine/master/preemption/rounds.hpp"
#include "engine/master/quota_calls.hpp"
#include "engine/master/quota_recovery.hpp"
#include "engine/master/reconcile.hpp"
#include "engine/master/registration.hpp"
#include "engine/master/spared_tasks.hpp"
#include "engine/master/tasks.hpp"
#include "engine/master/team_limits.hpp"
#include "engine/master/updates.hpp"

namespace meseta::master {

namespace {

void on_next_call(State& m, const Turn& turn) {
  m.calls_armed = kTimeMax;
  const std::optional<HeldCall> call = take_call(m, turn.now);
  if (!call) return;
  dispatch(m, {call->event, turn.now, turn.out, call->framework});
  // If the framework's session has ended and this was its last queued call, the disconnect takes
  // effect here.
  if (m.frameworks[call->framework].state == FrameworkState::Leaving) {
    disconnect_framework(m, call->framework, turn);
  }
}

void on(State& m, const Alarm& alarm, const Turn& turn) {
  switch (static_cast<AlarmKind>(alarm.kind)) {
    case AlarmKind::Run:
      m.run_armed = kTimeMax;
      return make_offers(m, turn);
    case AlarmKind::Offers:
      m.offers_armed = kTimeMax;
      return rescind_old_offers(m, turn);
    case AlarmKind::Election:
      return election_overdue(m, turn);
    case AlarmKind::Agent:
      return agent_overdue(m, AgentId::from_word(alarm.owner), turn);
    case AlarmKind::Suspect:
      return on_suspect_alarm(m, AgentId::from_word(alarm.owner), turn);
    case AlarmKind::Drain:
      return on_drain_alarm(m, AgentId::from_word(alarm.owner), turn);
    case AlarmKind::Framework:
      return framework_overdue(m, FrameworkId::from_word(alarm.owner), turn);
    case AlarmKind::Recovery:
      return recovery_overdue(m);
    case AlarmKind::Calls:
      return on_next_call(m, turn);
    case AlarmKind::LostAgent:
      return removal_due(m, turn);
    case AlarmKind::Preemption:
      if (m.preemption) run_round(m, turn);
  }
}

void on(State& m, const SessionClosed& report, const Turn& turn) {
  const Peer* const found = m.sessions.find(report.session);
  if (found == nullptr) return forget_calls(m, report.session);
  const Peer peer = *found;
  m.sessions.erase(report.session);
  if (peer.side == Peer::Side::Agent) return disconnect_agent(m, peer.slot, turn);
  disconnect_framework(m, peer.slot, turn);
}

// Returns the framework that made the current call if the call must be served immediately. Returns
// kNoSlot if the call was refused, queued or dropped.
Slot served_caller(State& m, const Turn& turn) {
  if (turn.caller != kNoSlot) return turn.caller;
  const Peer* const peer = m.sessions.find(turn.event.session);
  if (peer == nullptr) {
    refuse_framework(m, turn.event.session, "Framework is not subscribed", turn);
    return kNoSlot;
  }
  if (peer->side != Peer::Side::Framework) {
    ++m.stats.refusals;
    return kNoSlot;
  }
  const Slot framework = peer->slot;
  return admit(m, framework, turn) ? framework : kNoSlot;
}

// Handles a framework's call, provided that the framework is subscribed and its rate limit allows
// the call.
template <class Call>
void on_call(State& m, const Turn& turn) {
  const Slot framework = served_caller(m, turn);
  if (framework == kNoSlot) return;
  if (!m.frameworks[framework].served()) {
    ++m.stats.refusals;
    return;
  }
  on(m, turn.event.as<Call>(), framework, turn);
}

// Handles SUBSCRIBE. On a session that is already subscribed, it is rate-limited like any other
// call. A queued SUBSCRIBE is dropped if its session has ended.
void on_subscribe(State& m, const Turn& turn) {
  const Peer* const peer = m.sessions.find(turn.event.session);
  if (turn.caller != kNoSlot) {
    if (peer == nullptr) return;
  } else if (peer != nullptr && peer->side == Peer::Side::Framework &&
             !admit(m, peer->slot, turn)) {
    return;
  }
  on(m, turn.event.as<Subscribe>(), turn);
}

// Handles DeactivateFramework. A v0 driver sends this call before it registers again, and the pair
// should count as one call against the rate limit. So this call bypasses the limit, unless it must
// stay in order behind queued calls. That is safe, because only a rate-limited call can undo it.
void on_deactivate(State& m, const Turn& turn) {
  const Peer* const peer = m.sessions.find(turn.event.session);
  if (peer == nullptr || peer->side != Peer::Side::Framework ||
      m.limiter->waiting(m.frameworks[peer->slot].caller) > 0) {
    return on_call<DeactivateFramework>(m, turn);
  }
  on(m, turn.event.as<DeactivateFramework>(), peer->slot, turn);
}

// Handles a message from an agent. The message is ignored unless it arrives on an agent's session.
template <class Message>
void on_agent_message(State& m, const Turn& turn) {
  const Peer* const peer = m.sessions.find(turn.event.session);
  if (peer == nullptr || peer->side != Peer::Side::Agent) {
    ++(peer == nullptr ? m.stats.ignored : m.stats.refusals);
    return;
  }
  on(m, turn.event.as<Message>(), peer->slot, turn);
}

// Authorizes and handles an operator's call, which must not use the session of an agent or a
// framework. A call with neither a session nor a principal comes from the master's own process and
// needs no authorization.
template <class Call>
void on_operator(State& m, const Turn& turn) {
  const Call& call = turn.event.as<Call>();
  if (m.sessions.find(turn.event.session) != nullptr) {
    return refuse_call(
        m, call.call,
        "The session belongs to an agent or a framework; open another for operator calls", turn);
  }
  const bool own = !turn.event.session.valid() && call.principal.empty();
  const auto allowed = own ? Result<void>() : authorize(m, call);
  if (!allowed) return deny_call(m, call.call, allowed.error().message, turn);
  on(m, call, turn);
}

void dispatch_operator(State& m, const Turn& turn) {
  switch (turn.event.kind()) {
    case kind_of<UpdateWeights>:
      return on_operator<UpdateWeights>(m, turn);
    case kind_of<UpdateQuotas>:
      return on_operator<UpdateQuotas>(m, turn);
    case kind_of<OperateOnAgent>:
      return on_operator<OperateOnAgent>(m, turn);
    case kind_of<UpdateWhitelist>:
      return on_operator<UpdateWhitelist>(m, turn);
    case kind_of<UpdateRateLimits>:
      return on_operator<UpdateRateLimits>(m, turn);
    case kind_of<UpdateMaintenance>:
      return on_operator<UpdateMaintenance>(m, turn);
    case kind_of<StartMaintenance>:
      return on_operator<StartMaintenance>(m, turn);
    case kind_of<StopMaintenance>:
      return on_operator<StopMaintenance>(m, turn);
    case kind_of<TeardownFramework>:
      return on_operator<TeardownFramework>(m, turn);
    case kind_of<KillFrameworkTask>:
      return on_operator<KillFrameworkTask>(m, turn);
    case kind_of<DeactivateAgent>:
      return on_operator<DeactivateAgent>(m, turn);
    case kind_of<ReactivateAgent>:
      return on_operator<ReactivateAgent>(m, turn);
    case kind_of<DrainAgent>:
      return on_operator<DrainAgent>(m, turn);
    case kind_of<MarkAgentGone>:
      return on_operator<MarkAgentGone>(m, turn);
    default:
      // This kind of message is not meant for a master.
      if (turn.event.session.valid()) ++m.stats.ignored;
  }
}

void dispatch_call(State& m, const Turn& turn) {
  switch (turn.event.kind()) {
    case kind_of<Accept>:
      return on_call<Accept>(m, turn);
    case kind_of<Decline>:
      return on_call<Decline>(m, turn);
    case kind_of<Ack>:
      return on_call<Ack>(m, turn);
    case kind_of<Kill>:
      return on_call<Kill>(m, turn);
    case kind_of<Suppress>:
      return on_call<Suppress>(m, turn);
    case kind_of<Revive>:
      return on_call<Revive>(m, turn);
    case kind_of<DeactivateFramework>:
      return on_deactivate(m, turn);
    case kind_of<RequestOffers>:
      return on_call<RequestOffers>(m, turn);
    case kind_of<Reconcile>:
      return on_call<Reconcile>(m, turn);
    case kind_of<Teardown>:
      return on_call<Teardown>(m, turn);
    case kind_of<ShutdownExecutor>:
      return on_call<ShutdownExecutor>(m, turn);
    case kind_of<MessageToExecutor>:
      return on_call<MessageToExecutor>(m, turn);
    case kind_of<OperationAck>:
      return on_call<OperationAck>(m, turn);
    case kind_of<ReconcileOperations>:
      return on_call<ReconcileOperations>(m, turn);
    case kind_of<AcceptInverse>:
      return on_call<AcceptInverse>(m, turn);
    case kind_of<DeclineInverse>:
      return on_call<DeclineInverse>(m, turn);
    case kind_of<Allot>:
      return on_call<Allot>(m, turn);
    case kind_of<EndAllotment>:
      return on_call<EndAllotment>(m, turn);
    case kind_of<DeclareServices>:
      return on_call<DeclareServices>(m, turn);
    default:
      return dispatch_operator(m, turn);
  }
}

}  // namespace

void dispatch(State& m, const Turn& turn) {
  const Event& event = turn.event;
  if (event.kind() == kind_of<Elected>) return on(m, event.as<Elected>(), turn);
  if (event.kind() == kind_of<UpdateTeams>) return on(m, event.as<UpdateTeams>(), turn);
  if (!m.leading) return;
  switch (event.kind()) {
    case kind_of<Deposed>:
      return on(m, event.as<Deposed>(), turn);
    case kind_of<Stored>:
      return on(m, event.as<Stored>(), turn);
    case kind_of<StoreFailed>:
      return on(m, event.as<StoreFailed>(), turn);
    case kind_of<Alarm>:
      return on(m, event.as<Alarm>(), turn);
    case kind_of<SessionClosed>:
      return on(m, event.as<SessionClosed>(), turn);
    case kind_of<PeerSilent>:
      return on(m, event.as<PeerSilent>(), turn);
    case kind_of<PeerBack>:
      return on(m, event.as<PeerBack>(), turn);
    case kind_of<RegisterAgent>:
      return on(m, event.as<RegisterAgent>(), turn);
    case kind_of<Update>:
      return on_agent_message<Update>(m, turn);
    case kind_of<OperationUpdate>:
      return on_agent_message<OperationUpdate>(m, turn);
    case kind_of<ExitedExecutor>:
      return on_agent_message<ExitedExecutor>(m, turn);
    case kind_of<MessageToFramework>:
      return on_agent_message<MessageToFramework>(m, turn);
    case kind_of<AgentTotal>:
      return on_agent_message<AgentTotal>(m, turn);
    case kind_of<UnregisterAgent>:
      return on_agent_message<UnregisterAgent>(m, turn);
    case kind_of<Subscribe>:
      return on_subscribe(m, turn);
    default:
      return dispatch_call(m, turn);
  }
}

}  // namespace meseta::master
