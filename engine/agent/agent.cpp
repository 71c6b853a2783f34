#include "engine/agent/agent.hpp"

#include <utility>

#include "engine/agent/deferral.hpp"
#include "engine/agent/dispatch.hpp"
#include "engine/agent/launch.hpp"
#include "engine/agent/prefetch.hpp"
#include "engine/agent/volumes.hpp"

namespace meseta {

Agent::Agent(Options options) : state_(std::move(options)) {}

void Agent::handle(const Event& event, Time now, Outbox& out) {
  const agent::Turn turn{event, now, out};
  agent::dispatch(state_, turn);
  if (!state_.volumes) return;
  agent::resume_deferred(state_, turn);
  agent::begin_removals(state_, turn);
}

void Agent::prefetch(const Event& event, int step) const { agent::prefetch(state_, event, step); }

Ref<TaskInfo> Agent::find_task(const TaskId& task) const {
  const agent::Slot slot = state_.tasks.find(task.framework, task.name);
  return slot == agent::kNoSlot ? nullptr : state_.tasks[slot].info;
}

std::vector<RunTask> Agent::launched() const { return agent::launched(state_); }

std::vector<CompletedTask> Agent::running() const {
  std::vector<CompletedTask> all;
  for (const agent::Slot slot : state_.tasks.ordered()) {
    const HostedTask& task = state_.tasks[slot];
    all.push_back({task.framework, task.info, task.state});
  }
  return all;
}

}  // namespace meseta
