#include "engine/master/framework_removal.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "engine/event/messages.hpp"
#include "engine/master/agent_calls.hpp"
#include "engine/master/allotments.hpp"
#include "engine/master/announce.hpp"
#include "engine/master/call_limits.hpp"
#include "engine/master/executors.hpp"
#include "engine/master/frameworks.hpp"
#include "engine/master/leadership.hpp"
#include "engine/master/operations.hpp"
#include "engine/master/operator_calls.hpp"
#include "engine/master/preemption/preemption_state.hpp"
#include "engine/master/tasks.hpp"

namespace meseta::master {

namespace {

// Returns the ids of the agents that have tasks or executors of the framework, sorted.
std::vector<AgentId> agents_of(const State& m, const FrameworkRecord& framework) {
  std::vector<AgentId> agents;
  m.tasks.for_each(framework.tasks,
                   [&](Slot task) { agents.push_back(m.agents[m.tasks[task].agent].id); });
  for_each<&ExecutorRecord::of_framework>(m.executors, framework.executors, [&](Slot executor) {
    agents.push_back(m.agents[m.executors[executor].agent].id);
  });
  std::sort(agents.begin(), agents.end());
  agents.erase(std::unique(agents.begin(), agents.end()), agents.end());
  return agents;
}

}  // namespace

void on(State& m, const Teardown&, Slot framework, const Turn& turn) {
  remove_framework(m, framework, turn);
}

void on(State& m, const TeardownFramework& call, const Turn& turn) {
  const Slot slot = m.frameworks.find(call.framework);
  const auto refuse_it = [&](std::string_view why) {
    refuse_call(m, call.call, "framework: " + to_string(call.framework) + std::string(why), turn);
  };
  if (slot == kNoSlot) return refuse_it(" is unknown");
  if (m.frameworks[slot].state == FrameworkState::Removing) {
    return refuse_it(" is already being removed");
  }
  remove_framework(m, slot, turn);
  reply_when_stored(m, call.call, turn);
}

void remove_framework(State& m, Slot slot, const Turn& turn) {
  FrameworkRecord& framework = m.frameworks[slot];
  if (framework.state == FrameworkState::Removing) return;
  deactivate_framework(m, slot, turn);
  disarm_framework(m, slot, turn);
  framework.state = FrameworkState::Removing;
  // From here on, this field is set only if a session subscribes during the removal and waits for
  // the answer.
  framework.subscription = Body{};
  persist(m, FrameworkRemoved{framework.id}, turn);
}

void framework_overdue(State& m, FrameworkId id, const Turn& turn) {
  const Slot slot = m.frameworks.find(id);
  if (slot == kNoSlot) return;
  m.frameworks[slot].armed = false;
  remove_framework(m, slot, turn);
}

void on_durable(State& m, const FrameworkRemoved& record, const Turn& turn) {
  const Slot slot = m.frameworks.find(record.framework);
  if (slot == kNoSlot) return;
  const FrameworkRecord& framework = m.frameworks[slot];
  const std::vector<AgentId> agents = agents_of(m, framework);
  for (const AgentId id : agents) {
    // A disconnected agent gets this message later, when it reregisters with tasks of the
    // framework.
    const AgentRecord& agent = m.agents[m.agents.find(id)];
    if (agent.state == AgentState::Registered) {
      turn.out.send(agent.session, ShutdownFramework{framework.id});
    }
  }
  m.tasks.for_each(framework.tasks, [&](Slot task) {
    announce_state(m, task, TaskState::Killed, StatusReason::FrameworkRemoved, turn.now);
    remove_task(m, task, turn.now);
  });
  announce_framework(m, MasterNews::Kind::FrameworkRemoved, slot);
  remove_executors_of_framework(m, slot, turn.now);
  end_allotments_of_framework(m, slot, turn.now);
  disown_operations(m, slot);
  for (const AgentId id : agents) check_drained(m, m.agents.find(id), turn);
  m.allocator->remove_framework(framework.id);
  if (m.preemption) m.preemption->frameworks.erase(slot);
  if (framework.session.valid()) {
    m.sessions.erase(framework.session);
    if (framework.subscription) {
      refuse_framework(m, framework.session, kFrameworkWasRemoved, turn);
    } else {
      turn.out.close(framework.session);
    }
  }
  ++m.stats.frameworks_removed;
  forget_calls(m, slot);
  m.limiter->leave(framework.caller);
  m.frameworks.release(slot);
}

}  // namespace meseta::master
