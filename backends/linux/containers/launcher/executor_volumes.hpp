// ExecutorVolumes gives a custom executor that runs the persistent volumes of its tasks, and takes
// them away again.
//
// The container's plan marks a volume before each change. The next agent removes a marked one: its
// task has ended, or has never reached the executor.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/persistent_volume.hpp"
#include "backends/linux/containers/common/task_folder.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/event/info.hpp"

namespace meseta {

class ExecutorVolumes {
 public:
  explicit ExecutorVolumes(const TaskFolder& executor);

  // Refused: the task must not reach the executor.
  [[nodiscard]] Result<void> add_those_of(const TaskInfo& task);
  // Refused: the executor may still have one of the others.
  [[nodiscard]] Result<void> keep_only(const std::vector<PersistentVolume>& kept);

 private:
  [[nodiscard]] Result<void> add(PlannedVolume volume);
  [[nodiscard]] Result<void> mount_inside(const PlannedVolume& volume) const;
  [[nodiscard]] Result<void> remove_if(const std::function<bool(const PlannedVolume&)>& goes);
  // A pidfd of a process in the container.
  [[nodiscard]] Descriptor find_process() const;

  TaskFolder task_;
  InitFolder folder_;
  ContainerPlan plan_;
  Descriptor sandbox_;
};

}  // namespace meseta
