// GroupUsage is what the executors of an agent's task groups use.
//
// Each task of a group has a container, and their executor has none. Tools expect one entry for
// each executor, so it is the sum over its tasks. Counters must not fall when a task ends: its last
// measured ones stay in the sum while the executor has other tasks.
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

  // Learns which groups the agent has. `runs`: all that it has launched.
  void follow(const std::vector<RunTask>& runs, const HostLauncher& launcher, NodeId agent);
  // Replaces the entries of each group's tasks by one of its executor.
  void merge(ContainerPage& page);

 private:
  struct Group {
    std::string container;                          // The id that its tasks have as their parent.
    std::map<std::string, ContainerUsage> members;  // The latest of each container.
    ContainerUsage ended;                           // Only counters.
  };
  // `places`: of the group's measured tasks in the page. The first becomes the executor.
  static void merge(Group& group, const std::vector<std::size_t>& places, ContainerPage& page);

  std::map<TaskId, Group> groups_;  // By framework and executor.
};

}  // namespace meseta
