// TaskPreemptionSettings holds the preemption settings that a framework puts into each task that it
// launches.
#pragma once

#include <optional>
#include <utility>

#include "engine/event/task_info.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

struct TaskPreemptionSettings {
  // The priorities of the framework's role. If the framework has its own priority, that value
  // replaces `usual`.
  RolePriorities priorities;
  Duration grace;
  // The limit on tasks that are preempted and not yet replaced, or null for no limit.
  Ref<AwayLimit> away;
  bool preemption = false;  // True if preemption is enabled on the master.

  // Returns the effective priority of a task of this demand, as the master computes it.
  [[nodiscard]] Priority priority_of(const Demand& demand) const {
    return priorities.effective(demand.priority, std::nullopt);
  }

  [[nodiscard]] Ref<TaskInfo> complete(TaskInfo&& task, const Demand& demand,
                                       TaskScript script) const {
    if (grace > Duration{}) {
      task.kill_grace = grace;
      script.lingers = true;
    }
    task.payload = encode(script);
    if (demand.priority) task.priority = demand.priority;
    task.away = away;
    return make_ref(std::move(task));
  }
};

}  // namespace meseta
