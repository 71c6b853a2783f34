#include "engine/master/registration.hpp"

#include <string>
#include <string_view>
#include <utility>

#include "engine/base/probe.hpp"
#include "engine/master/agent_comparison.hpp"
#include "engine/master/agents.hpp"
#include "engine/master/allocator_input.hpp"
#include "engine/master/authorization.hpp"
#include "engine/master/foreign_agents.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/maintenance.hpp"
#include "engine/master/operation_authorization.hpp"
#include "engine/master/readmission.hpp"
#include "engine/master/reported_operations.hpp"
#include "engine/master/validation.hpp"

namespace meseta::master {

namespace {

void refuse_agent(State& m, SessionId session, std::string_view reason, const Turn& turn) {
  ++m.stats.refusals;
  turn.out.send(session, ShutdownAgent{Text(reason)});
}

// Refuses a registration and closes the session. The agent keeps its tasks and retries.
void refuse_and_close(State& m, std::string_view reason, const Turn& turn) {
  ++m.stats.refusals;
  turn.out.send(turn.event.session, AgentRefused{Text(reason)});
  turn.out.close(turn.event.session);
}

bool admits_domain(State& m, const AgentInfo& info, const Turn& turn) {
  if (!m.options.require_agent_domain || !info.domain.empty()) return true;
  const std::string reason =
      "The agent '" + info.hostname.str() +
      "' has no domain, and the master has --require-agent-domain; start the agent with --domain";
  refuse_and_close(m, reason, turn);
  return false;
}

// Returns true if the agent is authorized for its static reservations, and refuses it otherwise.
// Only new agents are checked, so that changing the ACLs never ends running tasks.
bool admits_reservations(State& m, const RegisterAgent& message, const Turn& turn) {
  const auto allowed = authorize_static_reservations(m.authorizer, subject_of(message.principal),
                                                     message.info->resources);
  if (!allowed) refuse_and_close(m, allowed.error().message, turn);
  return allowed.has_value();
}

// Returns the id of the registering agent, or an invalid id for a new agent. A known process that
// sends no id has missed the answer on an earlier session, and keeps its id. But if its incarnation
// has changed, it was told to discard that id and is a new agent.
AgentId identity(const State& m, const RegisterAgent& message, const Turn& turn) {
  if (message.agent.valid()) return message.agent;
  const Slot* const known = m.agents.by_node.find(turn.event.from);
  if (known == nullptr) return {};
  const AgentRecord& agent = m.agents[*known];
  return agent.incarnation == message.incarnation ? agent.id : AgentId{};
}

// Unlinks the agent from its current process, and stops pinging that process.
void detach(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  if (agent.watched) turn.out.unwatch(agent.node);
  agent.watched = false;
  if (agent.node.valid()) m.agents.by_node.erase(agent.node);
  agent.node = NodeId{};
}

// Links the agent to the process and the session from which the current event came.
void attach(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  const SessionId session = turn.event.session;
  if (agent.session != session) {
    end_session(m, slot, turn);
    agent.session = session;
    m.sessions.insert(session, {Peer::Side::Agent, slot});
  }
  if (agent.node == turn.event.from) return;
  detach(m, slot, turn);
  // The same process may have been registered under another agent id, which must be unlinked.
  const Slot* const other = m.agents.by_node.find(turn.event.from);
  if (other != nullptr) detach(m, *other, turn);
  agent.node = turn.event.from;
  agent.restarted = true;
  m.agents.by_node.insert(agent.node, slot);
}

// Writes a new, changed or previously unreachable agent to the registry, after any unknown
// frameworks that it reports.
void stage(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  const Ref<AgentInfo>& info = agent.registration.as<RegisterAgent>().info;
  disarm_agent(m, slot, turn);
  if (agent.state != AgentState::Admitting) enter(m, slot, AgentState::Readmitting);
  readmit_frameworks(m, agent.registration.as<RegisterAgent>(), turn);
  const Registry::Agent* const known = m.registry.agent(agent.id);
  if (known != nullptr && known->info == info) {
    persist(m, AgentReachable{agent.id}, turn);
  } else {
    persist(m, AgentAdmitted{agent.id, info}, turn);
  }
}

void wait_for_agent(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  enter(m, slot, agent.accounted ? AgentState::Disconnected : AgentState::Awaited);
  agent.armed = true;
  turn.arm(AlarmKind::Agent, agent.id.word(), turn.now + m.options.agent_reregister_timeout);
}

void answer_registration(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  const Body registration = std::exchange(agent.registration, Body{});
  const auto& message = registration.as<RegisterAgent>();
  if (machine_is_down(m, *message.info)) {
    ++m.stats.refusals;
    return shut_down_agent(m, slot, kMachineIsDown, turn);
  }
  Resources more = total_of(message);
  if (agent.accounted) more.subtract_saturating(m.allocator->total(agent.id));
  if (!m.allocator->admits(more)) {
    refuse_agent(
        m, agent.session,
        "The cluster would have too much of a resource; at most " + to_string(kQuantityMax), turn);
    return wait_for_agent(m, slot, turn);
  }
  complete_registration(m, slot, message, turn);
}

void on_agent_stored(State& m, AgentId id, const Turn& turn) {
  const Slot slot = m.agents.find(id);
  if (slot == kNoSlot) return;
  AgentRecord& agent = m.agents[slot];
  if (agent.state != AgentState::Admitting && agent.state != AgentState::Readmitting) return;
  const Ref<AgentInfo>& info = m.registry.agent(id)->info;
  // Update only the agent's hostname, domain and attributes here. complete_registration() updates
  // its resources.
  if (agent.info != info && agent.accounted) {
    m.allocator->set_facts(id, facts_of(*info), turn.now);
  }
  agent.info = info;
  if (!agent.session.valid()) {
    PROBE("master: an agent disconnected before its record was durable");
    return wait_for_agent(m, slot, turn);
  }
  // While the record was being stored, a new agent process may have registered with a different
  // AgentInfo.
  if (agent.registration.as<RegisterAgent>().info != info) return stage(m, slot, turn);
  answer_registration(m, slot, turn);
}

// Returns true if the current message is stale, because the agent has since registered from a newer
// process or session. Nodes and sessions are numbered in order of creation.
bool is_stale(const AgentRecord& agent, const Turn& turn) {
  return (agent.node.valid() && turn.event.from < agent.node) ||
         (agent.session.valid() && turn.event.session < agent.session);
}

}  // namespace

void on(State& m, const RegisterAgent& message, const Turn& turn) {
  if (!may_register(m, message)) {
    ++m.stats.refusals;  // An unauthorized agent gets no answer, and will retry.
    return;
  }
  const SessionId session = turn.event.session;
  const Peer* const peer = m.sessions.find(session);
  if (const std::string why = why_foreign(m, message); peer == nullptr && !why.empty()) {
    return refuse_foreign(m, session, why, turn);
  }
  const AgentId id = identity(m, message, turn);
  Slot slot = id.valid() ? m.agents.find(id) : kNoSlot;
  if (peer != nullptr && (peer->side != Peer::Side::Agent || peer->slot != slot)) {
    ++m.stats.refusals;  // The session belongs to another agent or framework.
    return;
  }
  if (const auto valid = validate_agent(message); !valid) {
    return refuse_agent(m, session, valid.error().message, turn);
  }
  if (m.registry.gone(id)) {
    ++m.stats.refusals;
    return turn.out.send(session, ShutdownAgent{Text(kAgentIsGone), true});
  }
  if (machine_is_down(m, *message.info)) return refuse_agent(m, session, kMachineIsDown, turn);
  const Registry::Agent* const known = m.registry.agent(id);
  if (known != nullptr && known->shut_down)
    return refuse_agent(m, session, kAgentWasShutDown, turn);
  if (peer == nullptr && !admits_domain(m, *message.info, turn)) return;
  const bool fresh = slot == kNoSlot;
  if (fresh) {
    // An unknown id is accepted, because the registry may have discarded the agent. Refuse only an
    // id that cannot have been assigned yet.
    if (id.valid() && id >= AgentId{m.epoch.value, m.next_agent}) {
      return refuse_agent(m, session, "Agent id " + to_string(id) + " was never assigned", turn);
    }
    if (!admits_reservations(m, message, turn)) return;
    // An agent of an earlier release cannot store a cluster id, so its agent id must not contain
    // one.
    const ClusterId cluster = message.earlier ? ClusterId{} : m.cluster_of_ids();
    const AgentId given = id.valid() ? id : AgentId{m.epoch.value, m.next_agent++, cluster};
    if (!id.valid()) replace_agent_at(m, *message.info, turn);
    slot = m.agents.make({.id = given, .info = message.info, .given_up = id.valid()});
  }
  AgentRecord& agent = m.agents[slot];
  // The agent is being removed. It will resend the message.
  if (agent.state == AgentState::Condemned) {
    ++m.stats.ignored;
    return;
  }
  if (is_stale(agent, turn)) {
    ++m.stats.ignored;
    return;
  }
  if (agent.state == AgentState::Registered && agent.session == session) {
    return turn.out.send(session, AgentRegistered{agent.id, m.cluster});
  }
  attach(m, slot, turn);
  agent.registration = turn.event.body;
  agent.incarnation = message.incarnation;
  if (fresh) return stage(m, slot, turn);
  // A record for this agent is already being stored. The agent is answered when it is durable.
  if (agent.state == AgentState::Admitting || agent.state == AgentState::Readmitting) return;
  const bool changed = agent.info != message.info;
  if (changed || agent.state == AgentState::Unreachable || lacks_frameworks(m, message)) {
    return stage(m, slot, turn);
  }
  answer_registration(m, slot, turn);
}

void on_durable(State& m, const AgentAdmitted& record, const Turn& turn) {
  on_agent_stored(m, record.agent, turn);
}

void on_durable(State& m, const AgentReachable& record, const Turn& turn) {
  on_agent_stored(m, record.agent, turn);
}

}  // namespace meseta::master
