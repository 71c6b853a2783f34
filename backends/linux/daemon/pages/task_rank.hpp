// TaskRank is the priority of a task and the cause of its preemption, as pages show them.
#pragma once

#include "backends/linux/daemon/pages/master_history.hpp"
#include "text/json_writer.hpp"

namespace meseta {

struct TaskRank {
  TaskRank(const Master& leader, const MasterHistory& master_history, const FrameworkRecord& owner,
           const TaskInfo& task, TaskState state);

  // Writes the priority and the preemption as members of the open JSON object. They reveal no more
  // about the preempting demand than the preempted task's own status does.
  void write(JsonWriter& json) const;

  Text role;
  Priority asked = 0;
  // The effective priority under the current quotas or, for a preempted task, its priority when it
  // was chosen.
  Priority priority = 0;
  Ref<PreemptionCause> preemption;
  // True if priorities are worth showing, because preemption is enabled or the task has a nonzero
  // priority.
  bool should_show = false;
};

}  // namespace meseta
