#include "engine/master/announce.hpp"

namespace meseta::master {

namespace {

MasterNews& add_task_event(State& m, MasterNews::Kind kind, Slot task, TaskState state) {
  const TaskRecord& record = m.tasks[task];
  const FrameworkRecord& owner = m.frameworks[record.framework];
  m.news.push_back({.kind = kind,
                    .framework = owner.info,
                    .task = record.info,
                    .status = {.framework = owner.id,
                               .agent = m.agents[record.agent].id,
                               .task = record.name,
                               .state = state,
                               .latest_state = state}});
  return m.news.back();
}

}  // namespace

void announce_agent(State& m, MasterNews::Kind kind, Slot agent) {
  if (!m.keeps_news) return;
  const AgentRecord& record = m.agents[agent];
  m.news.push_back({.kind = kind, .agent = record.info, .status = {.agent = record.id}});
}

void announce_framework(State& m, MasterNews::Kind kind, Slot framework) {
  const FrameworkRecord& record = m.frameworks[framework];
  if (!m.keeps_news || !record.info) return;
  m.news.push_back({.kind = kind,
                    .connected = record.session.valid(),
                    .framework = record.info,
                    .status = {.framework = record.id}});
}

void announce_task(State& m, Slot task) {
  if (m.keeps_news) add_task_event(m, MasterNews::Kind::TaskAdded, task, m.tasks[task].state);
}

void announce_update(State& m, Slot task, const StatusUpdate& status) {
  if (!m.keeps_news) return;
  StatusUpdate& kept = add_task_event(m, MasterNews::Kind::TaskUpdated, task, status.state).status;
  kept = status;
  kept.latest_state = m.tasks[task].state;
  // Strip the update's data, which only the framework may see.
  kept.details = lasting(status.details);
}

void announce_state(State& m, Slot task, TaskState state, StatusReason reason, Time now) {
  if (!m.keeps_news || is_terminal(m.tasks[task].state) || m.tasks[task].state == state) return;
  StatusUpdate& status = add_task_event(m, MasterNews::Kind::TaskUpdated, task, state).status;
  status.reason = reason;
  status.timestamp = now;
}

}  // namespace meseta::master
