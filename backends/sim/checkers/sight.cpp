#include "backends/sim/checkers/checker.hpp"
#include "engine/master/master.hpp"

namespace meseta {

Sight::Leader sight_of(NodeId node, const Master& leading) {
  Sight::Leader seen{.node = node, .allocated = leading.allocated()};
  const TaskTable& tasks = leading.task_table();
  for (const Slot agent : leading.agents().ordered()) {
    seen.total += leading.agents()[agent].info->resources.quantities();
    tasks.for_each(leading.agents()[agent].tasks, [&](Slot slot) {
      const TaskRecord& task = tasks[slot];
      if (!is_terminal(task.state)) seen.tasks += task.info->resources->non_shared().quantities();
    });
    const ExecutorTable& executors = leading.executor_table();
    for_each<&ExecutorRecord::of_agent>(
        executors, leading.agents()[agent].executors, [&](Slot slot) {
          seen.tasks += executors[slot].info->resources.non_shared().quantities();
        });
  }
  seen.known = {.agents = leading.agents().size(),
                .frameworks = leading.frameworks().size(),
                .offers = leading.offers(),
                .tasks = leading.tasks()};
  leading.limiter()->for_each(
      [&seen](const Text&, const CallCounters& calls) { seen.known.calls += calls.queued; });
  return seen;
}

}  // namespace meseta
