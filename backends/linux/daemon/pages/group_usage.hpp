// GroupUsage computes the resource usage of the executors of an agent's task groups.
//
// Each task of a group has its own container, and the group's executor has none. Tools expect one
// entry for each executor, so that entry is the sum over the executor's tasks. Counters must not
// decrease when a task ends. So the last measured counters of an ended task stay in the sum for as
// long as the executor has other tasks.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "backends/linux/containers/common/usage.hpp"
#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/pages/container_page.hpp"

namespace meseta {

class GroupUsage {
 public:
  [[nodiscard]] static bool is_member(const TaskInfo& task) {
    return task.command && task.executor;
  }

  // Updates the known groups and their members. `runs` must contain all tasks that the agent
  // currently has launched.
  void update_groups(const std::vector<RunTask>& runs, const HostLauncher& launcher, NodeId agent);
  // Replaces the entries of each group's tasks in `page` with a single entry for the group's
  // executor.
  void merge(ContainerPage& page);

 private:
  struct Group {
    std::string container;  // The container id that the group's tasks have as their parent.
    // The latest measured usage of each task's container, keyed by container id.
    std::map<std::string, ContainerUsage> members;
    // The sum of the last counters of the tasks that have ended. It has no gauges.
    ContainerUsage ended;
  };
  // Merges one group. `places` has the indexes of the group's measured tasks in `page`. The entry
  // at the first index becomes the executor's entry, and the others are cleared.
  static void merge(Group& group, const std::vector<std::size_t>& places, ContainerPage& page);

  std::map<TaskId, Group> groups_;  // The groups, keyed by framework id and executor name.
};

}  // namespace meseta
