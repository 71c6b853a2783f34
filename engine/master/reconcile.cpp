#include "engine/master/reconcile.hpp"

#include <optional>

#include "engine/base/probe.hpp"
#include "engine/event/unreachable_status.hpp"
#include "engine/master/updates.hpp"

namespace meseta::master {

namespace {

struct Verdict {
  TaskState state;
  Text message;
};

// Returns the state to report for a task that the master does not know, or nullopt if there is no
// answer yet. If the framework names no agent, the task can be on any agent that may still
// reregister.
std::optional<Verdict> verdict_on_unknown(const State& m, AgentId id) {
  const Slot slot = id.valid() ? m.agents.find(id) : kNoSlot;
  if (slot == kNoSlot) {
    if (m.registry.gone(id)) {
      return Verdict{TaskState::GoneByOperator, Text("Reconciliation: Task is gone")};
    }
    if (!id.valid() && m.agents_in_transition > 0) {
      PROBE("master: no answer yet about an unknown task");
      return std::nullopt;
    }
    return Verdict{TaskState::Unknown, Text("Reconciliation: Task is unknown")};
  }
  const AgentRecord& agent = m.agents[slot];
  if (agent.in_transition() || agent.state == AgentState::Admitting) return std::nullopt;
  if (agent.state == AgentState::Unreachable && m.registry.agent(id)->shut_down) {
    return Verdict{TaskState::Gone,
                   Text("Reconciliation: Task is gone as its agent was shut down")};
  }
  if (agent.state == AgentState::Unreachable) {
    return Verdict{TaskState::Unreachable, Text(kTaskIsUnreachable)};
  }
  return Verdict{TaskState::Gone, Text("Reconciliation: Task is unknown to the agent")};
}

void answer_known(State& m, Slot task, const Text& message, const Turn& turn) {
  ++m.stats.tasks_reconciled;
  tell_of(m, task, m.tasks[task].told(), StatusReason::Reconciliation, message, turn);
}

Text latest_state_message() { return Text("Reconciliation: Latest task state"); }

}  // namespace

void reconcile(State& m, Slot framework, const Text& task, AgentId agent, const Turn& turn) {
  const Slot known = m.tasks.find(framework, task);
  if (known != kNoSlot) return answer_known(m, known, latest_state_message(), turn);
  const auto verdict = verdict_on_unknown(m, agent);
  if (!verdict) return;
  ++m.stats.tasks_reconciled;
  tell(m, framework,
       {.framework = m.frameworks[framework].id,
        .agent = agent,
        .task = task,
        .timestamp = time_of(m, agent, verdict->state, turn.now),
        .state = verdict->state,
        .latest_state = verdict->state,
        .reason = StatusReason::Reconciliation,
        .message = verdict->message},
       turn);
}

void on(State& m, const Reconcile& call, Slot framework, const Turn& turn) {
  if (call.tasks.size() > m.options.tasks_per_call_max) {
    ++m.stats.refusals;
    return;
  }
  for (const Reconcile::Claim& claim : call.tasks) {
    reconcile(m, framework, claim.task, claim.agent, turn);
  }
  if (!call.tasks.empty()) return;
  const Text message = latest_state_message();
  m.tasks.for_each(m.frameworks[framework].tasks,
                   [&](Slot task) { answer_known(m, task, message, turn); });
}

}  // namespace meseta::master
