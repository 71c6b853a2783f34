#include "backends/linux/daemon/pages/task_rank.hpp"

#include <algorithm>

#include "backends/linux/daemon/pages/page.hpp"

namespace meseta {

TaskRank::TaskRank(const Master& leader, const MasterHistory& master_history,
                   const FrameworkRecord& owner, const TaskInfo& task, TaskState state)
    : role(task.role.empty() ? owner.default_role() : task.role),
      preemption(master_history.preemption(owner.id, task.name, state)) {
  const RolePriorities of_role = leader.allocator()->quotas().priorities(role);
  asked = of_role.asked(task.priority, owner.info->priority);
  priority = preemption ? preemption->victim_priority : std::min(asked, of_role.highest);
  should_show = leader.options().preemption.enabled || asked != 0 || priority != 0;
}

void TaskRank::write(JsonWriter& json) const {
  if (!should_show) return;
  json.key("priority").fixed(priority, 0);
  if (asked > priority) json.key("priority_asked").fixed(asked, 0);
  if (!preemption) return;
  json.key("preemption").open_object(JsonWriter::Shape::Flat);
  json.key("cause").text(preemption->loan ? "loan" : "priority");
  json.key("for_role").text(preemption->role.view());
  write_time("time", preemption->at, json);
  write_time("grace_until", preemption->at + preemption->grace, json);
  json.close();
}

}  // namespace meseta
