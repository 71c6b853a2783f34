#include "engine/master/unreachable_tasks.hpp"

#include <map>
#include <memory>
#include <set>

namespace meseta::master {

struct UnreachableTasks {
  Lookup<TaskId, AgentId> agent_of;
  std::map<AgentId, std::set<TaskId>> of_agent;
};

void keep_unreachable_tasks(State& m, Slot agent) {
  const AgentId id = m.agents[agent].id;
  m.tasks.for_each(m.agents[agent].tasks, [&](Slot slot) {
    const TaskRecord& task = m.tasks[slot];
    if (is_terminal(task.state)) return;
    if (!m.unreachable_tasks) m.unreachable_tasks = std::make_shared<UnreachableTasks>();
    const TaskId name{m.frameworks[task.framework].id, task.name};
    m.unreachable_tasks->agent_of.insert(name, id);
    m.unreachable_tasks->of_agent[id].insert(name);
  });
}

void forget_unreachable_task(State& m, const TaskId& task) {
  if (!m.unreachable_tasks) return;
  const AgentId* const agent = m.unreachable_tasks->agent_of.find(task);
  if (agent == nullptr) return;
  m.unreachable_tasks->of_agent[*agent].erase(task);
  m.unreachable_tasks->agent_of.erase(task);
}

std::vector<TaskId> take_unreachable_tasks(State& m, AgentId agent) {
  if (!m.unreachable_tasks) return {};
  const auto taken = m.unreachable_tasks->of_agent.extract(agent);
  if (taken.empty()) return {};
  for (const TaskId& task : taken.mapped()) m.unreachable_tasks->agent_of.erase(task);
  if (m.unreachable_tasks->of_agent.empty()) m.unreachable_tasks = nullptr;
  return {taken.mapped().begin(), taken.mapped().end()};
}

}  // namespace meseta::master
