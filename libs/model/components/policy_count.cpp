#include "model/components/policy_count.hpp"

#include "engine/event/calls.hpp"
#include "engine/event/scheduler_events.hpp"
#include "model/workload/load.hpp"

namespace meseta {

void PolicyCount::handled(const Event& event, Time now, std::span<const Want> wants) {
  if (event.body.is<Subscribed>()) {
    census_.subscribed(framework_, event.as<Subscribed>().framework);
  } else if (event.body.is<UpdateForward>()) {
    update(event.as<UpdateForward>().status, now);
  } else if (event.body.is<FrameworkError>()) {
    census_.removed(framework_, event.as<FrameworkError>().message);
    while (!tasks_.empty()) end(tasks_.begin(), TaskState::Lost, now);
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || !want.body.is<Accept>()) continue;
    for_each_task(want.body.as<Accept>().operations, [&](const Ref<TaskInfo>& task) {
      if (!tasks_.try_emplace(task->name, Task{.since = now}).second) return;
      census_.submitted(framework_);
      census_.launched(framework_, std::nullopt);
    });
  }
}

void PolicyCount::update(const StatusUpdate& status, Time now) {
  const auto task = tasks_.find(status.task);
  if (task == tasks_.end()) return;
  if (is_terminal(status.state) || is_lost(status.state)) return end(task, status.state, now);
  if (status.state != TaskState::Running || task->second.running) return;
  task->second.running = true;
  census_.started(framework_, now - task->second.since);
}

void PolicyCount::end(std::map<Text, Task>::iterator task, TaskState state, Time now) {
  if (!task->second.running && is_lost(state)) {
    census_.never_started(framework_, now - task->second.since);
  }
  tasks_.erase(task);
  census_.ended(framework_, state);
}

}  // namespace meseta
