// TaskTerms is what a framework says of preemption in each task that it launches.
#pragma once

#include <optional>
#include <utility>

#include "engine/event/task_info.hpp"
#include "model/workload/demand.hpp"
#include "model/workload/task_script.hpp"

namespace meseta {

struct TaskTerms {
  RolePriorities priorities;  // `usual` is that of the framework, if it has one.
  Duration grace;
  Ref<AwayLimit> away;      // Null: no limit.
  bool preemption = false;  // The master preempts.

  // As the master counts it.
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
