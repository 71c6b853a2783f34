// TaskRank is the priority of a task and the cause of its preemption, as pages show them.
#pragma once

#include "backends/linux/daemon/pages/master_history.hpp"
#include "text/json_writer.hpp"

namespace meseta {

struct TaskRank {
  TaskRank(const Master& leader, const MasterHistory& master_history, const FrameworkRecord& owner,
           const TaskInfo& task, TaskState state);

  // Writes members of an open object. They tell no more of the demand than the victim's status.
  void write(JsonWriter& json) const;

  Text role;
  Priority asked = 0;
  Priority priority = 0;  // By the present quotas, unless it is a victim.
  Ref<PreemptionCause> preemption;
  bool matters = false;  // The master preempts, or the task has a priority.
};

}  // namespace meseta
