#include "engine/master/agents.hpp"

#include <utility>
#include <vector>

#include "engine/base/probe.hpp"
#include "engine/event/calls.hpp"
#include "engine/event/registration_messages.hpp"
#include "engine/event/unreachable_status.hpp"
#include "engine/master/allotments.hpp"
#include "engine/master/announce.hpp"
#include "engine/master/executors.hpp"
#include "engine/master/inverse_offers.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/lost_agents.hpp"
#include "engine/master/offers.hpp"
#include "engine/master/operations.hpp"
#include "engine/master/spared_tasks.hpp"
#include "engine/master/tasks.hpp"
#include "engine/master/unreachable_tasks.hpp"
#include "engine/master/updates.hpp"

namespace meseta::master {

namespace {

struct RemovalCause {
  TaskState state;
  StatusReason reason;
  OperationState operations;
  const char* message;
};

constexpr RemovalCause kUnreachable{TaskState::Unreachable, StatusReason::AgentRemoved,
                                    OperationState::Unreachable, kAgentIsUnreachable};
constexpr RemovalCause kShutDown{TaskState::Gone, StatusReason::AgentRemoved,
                                 OperationState::GoneByOperator, "Agent was shut down"};
constexpr RemovalCause kLeft{TaskState::Lost, StatusReason::AgentRemoved,
                             OperationState::GoneByOperator, "Agent unregistered"};
constexpr RemovalCause kReplaced{TaskState::Lost, StatusReason::AgentRemoved,
                                 OperationState::GoneByOperator,
                                 "A new agent registered at the same address"};
constexpr RemovalCause kGone{TaskState::GoneByOperator, StatusReason::AgentRemovedByOperator,
                             OperationState::GoneByOperator, "Agent was marked gone"};

void remove_work(State& m, Slot agent, const RemovalCause& fate, const Turn& turn) {
  const Text message(fate.message);
  m.tasks.for_each(m.agents[agent].tasks, [&](Slot task) {
    // A task that has already ended needs no further update. Its framework has the terminal update,
    // or gets it when the agent reregisters.
    if (!is_terminal(m.tasks[task].state)) {
      tell_of(m, task, fate.state, fate.reason, message, turn);
    }
    announce_state(m, task, fate.state, fate.reason, turn.now);
    remove_task(m, task, turn.now);
  });
  remove_executors_of_agent(m, agent, turn.now);
  end_allotments_on_agent(m, agent, turn.now);
  give_up_operations(m, agent, fate.operations, message, turn);
}

// Removes the agent's tasks, removes the agent from the allocator, and notifies all connected
// frameworks.
void remove_agent(State& m, Slot slot, const RemovalCause& fate, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  if (agent.watched) turn.out.unwatch(agent.node);
  agent.watched = false;
  remove_work(m, slot, fate, turn);
  rescind_drain_offers(m, slot, turn);
  if (agent.accounted) m.allocator->remove_agent(agent.id, turn.now);
  agent.accounted = false;
  agent.unavailability = {};
  m.maintenance.answers.erase(agent.id);
  announce_agent(m, MasterNews::Kind::AgentRemoved, slot);
  for (const Slot framework : m.frameworks.ordered()) {
    const FrameworkRecord& listener = m.frameworks[framework];
    if (listener.state != FrameworkState::Connected) continue;
    turn.out.send(listener.session, AgentFailure{agent.id});
  }
}

void notify_unreachable_tasks_gone(State& m, AgentId agent, const Turn& turn) {
  for (const TaskId& task : take_unreachable_tasks(m, agent)) {
    const Slot framework = m.frameworks.find(task.framework);
    if (framework == kNoSlot) continue;
    tell(m, framework,
         {.framework = task.framework,
          .agent = agent,
          .task = task.name,
          .timestamp = turn.now,
          .state = kGone.state,
          .latest_state = kGone.state,
          .reason = kGone.reason,
          .message = Text(kGone.message)},
         turn);
  }
}

// Unlinks the agent from its process, so that later events from that process are not attributed to
// this agent.
void unlink_process(State& m, Slot slot) {
  const NodeId node = std::exchange(m.agents[slot].node, {});
  if (node.valid()) m.agents.by_node.erase(node);
}

void release(State& m, Slot slot) {
  enter(m, slot, AgentState::Unreachable);
  unlink_process(m, slot);
  take_unreachable_tasks(m, m.agents[slot].id);
  m.replaced.erase(m.agents[slot].id);
  m.agents.release(slot);
}

// Disconnects the agent and stores the record that marks it unreachable. Messages from the agent
// are ignored until the record is durable, and the agent will resend them.
void store_unreachable(State& m, const AgentUnreachable& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  end_session(m, slot, turn);
  disarm_agent(m, slot, turn);
  enter(m, slot, AgentState::Condemned);
  persist(m, record, turn);
}

// Removes the agent that has been unreachable for the longest time, if there are too many
// unreachable agents. If that agent tries to reregister during the removal, it has to retry.
void forget_oldest(State& m, const Turn& turn) {
  const auto& unreachable = m.registry.unreachable();
  if (unreachable.size() <= m.options.unreachable_agents_max) return;
  const AgentId oldest = unreachable.begin()->second;
  const Slot slot = m.agents.find(oldest);
  if (slot == kNoSlot || m.agents[slot].state != AgentState::Unreachable) return;
  enter(m, slot, AgentState::Condemned);
  persist(m, AgentForgotten{oldest}, turn);
}

}  // namespace

void give_up_agent(State& m, Slot slot, Time since, const Turn& turn) {
  PROBE("master: an agent is marked unreachable");
  store_unreachable(m, {.agent = m.agents[slot].id, .since = since}, turn);
}

void enter(State& m, Slot slot, AgentState state) {
  AgentRecord& agent = m.agents[slot];
  const bool was_in_transition = agent.in_transition();
  const bool was_awaited = agent.state == AgentState::Awaited;
  if (agent.state == AgentState::Disconnected) m.disconnected.erase(agent.id);
  if (state == AgentState::Disconnected) m.disconnected.insert(agent.id);
  agent.state = state;
  m.agents_in_transition += agent.in_transition();
  m.agents_in_transition -= was_in_transition;
  m.agents_awaited += state == AgentState::Awaited;
  m.agents_awaited -= was_awaited;
  if (state == AgentState::Unreachable) m.allocator->stop_awaiting(agent.id);
  count_reached(m, slot);
}

void disconnect_agent(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  agent.session = SessionId{};
  // A registry write that is in progress for the agent completes even without a session.
  if (agent.state != AgentState::Registered) return;
  enter(m, slot, AgentState::Disconnected);
  rescind_offers_of_agents(m, {&slot, 1}, turn);
  rescind_inverse_offers_of_agents(m, {&slot, 1}, turn);
  m.allocator->deactivate_agent(agent.id);
  agent.armed = true;
  turn.arm(AlarmKind::Agent, agent.id.word(), turn.now + m.options.agent_reregister_timeout);
}

void end_session(State& m, Slot slot, const Turn& turn) {
  const SessionId session = m.agents[slot].session;
  if (!session.valid()) return;
  turn.out.close(session);
  m.sessions.erase(session);
  disconnect_agent(m, slot, turn);
}

void disarm_agent(State& m, Slot slot, const Turn& turn) {
  AgentRecord& agent = m.agents[slot];
  if (agent.armed) turn.disarm(AlarmKind::Agent, agent.id.word());
  agent.armed = false;
  disarm_drain(m, slot, turn);
  spare(m, slot, turn);
}

void shut_down_agent(State& m, Slot slot, std::string_view reason, const Turn& turn) {
  const AgentRecord& agent = m.agents[slot];
  const bool notified = agent.session.valid();
  if (notified) turn.out.send(agent.session, ShutdownAgent{Text(reason)});
  store_unreachable(m, {.agent = agent.id, .since = turn.now, .shut_down = notified}, turn);
}

void replace_agent_at(State& m, const AgentInfo& fresh, const Turn& turn) {
  if (fresh.ip.empty() || fresh.port.empty()) return;
  std::vector<Slot> there;
  for (const AgentId id : m.disconnected) {
    const Slot slot = m.agents.find(id);
    const AgentInfo& old = *m.agents[slot].info;
    // Compare the hostname too, because agents on different machines can have the same private
    // address.
    if (old.ip == fresh.ip && old.port == fresh.port && old.hostname == fresh.hostname)
      there.push_back(slot);
  }
  // Several agents in one process share an address, but have different port resources. So the match
  // must be unique, and the resources must be equal.
  if (there.size() != 1 || m.agents[there[0]].info->resources != fresh.resources) return;
  const AgentId id = m.agents[there[0]].id;
  disarm_agent(m, there[0], turn);
  enter(m, there[0], AgentState::Condemned);
  m.replaced.insert(id);
  persist(m, AgentForgotten{id}, turn);
}

void on(State& m, const UnregisterAgent&, Slot slot, const Turn& turn) {
  // An agent can unregister only when it is registered.
  if (m.agents[slot].state != AgentState::Registered) {
    ++m.stats.refusals;
    return;
  }
  end_session(m, slot, turn);
  disarm_agent(m, slot, turn);
  enter(m, slot, AgentState::Condemned);
  persist(m, AgentForgotten{m.agents[slot].id}, turn);
}

void on_durable(State& m, const AgentUnreachable& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  if (slot == kNoSlot || m.agents[slot].state != AgentState::Condemned) return;
  AgentRecord& agent = m.agents[slot];
  enter(m, slot, AgentState::Unreachable);
  ++m.stats.agents_unreachable;
  agent.given_up = true;
  if (record.shut_down) {
    take_unreachable_tasks(m, agent.id);
  } else {
    keep_unreachable_tasks(m, slot);
  }
  remove_agent(m, slot, record.shut_down ? kShutDown : kUnreachable, turn);
  if (record.shut_down) unlink_process(m, slot);
  forget_oldest(m, turn);
}

void on_durable(State& m, const AgentForgotten& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  if (slot != kNoSlot) {
    const bool replaced = m.replaced.contains(record.agent);
    m.stats.agents_replaced += replaced;
    if (m.agents[slot].accounted) remove_agent(m, slot, replaced ? kReplaced : kLeft, turn);
    release(m, slot);
  }
  forget_oldest(m, turn);
}

void on_durable(State& m, const AgentGone& record, const Turn& turn) {
  const Slot slot = m.agents.find(record.agent);
  if (slot == kNoSlot) return;
  AgentRecord& agent = m.agents[slot];
  if (agent.session.valid()) turn.out.send(agent.session, ShutdownAgent{Text(kAgentIsGone), true});
  end_session(m, slot, turn);
  disarm_agent(m, slot, turn);
  // If the agent was unreachable, the frameworks have already been notified of its failure.
  const bool given_up = agent.state == AgentState::Unreachable;
  ++m.stats.agents_gone;
  notify_unreachable_tasks_gone(m, agent.id, turn);
  if (!given_up) remove_agent(m, slot, kGone, turn);
  release(m, slot);
  stop_awaiting(m, turn);
}

}  // namespace meseta::master
