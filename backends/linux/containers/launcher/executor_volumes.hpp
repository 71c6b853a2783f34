// ExecutorVolumes adds the persistent volumes of tasks to their running custom executor, and
// removes the volumes again.
//
// Before each change, the volume is marked as Changing in the container's plan. After a crash, the
// next agent removes every marked volume, because its task has either ended or never reached the
// executor.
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

  // Makes the persistent volumes of `task` available to the executor. If an error is returned, the
  // task must not be delivered to the executor.
  [[nodiscard]] Result<void> add_task_volumes(const TaskInfo& task);
  // Removes all persistent volumes except `kept` from the executor. If an error is returned, the
  // executor may still have access to one of the other volumes.
  [[nodiscard]] Result<void> keep_only(const std::vector<PersistentVolume>& kept);

 private:
  [[nodiscard]] Result<void> add(PlannedVolume volume);
  [[nodiscard]] Result<void> mount_inside(const PlannedVolume& volume) const;
  [[nodiscard]] Result<void> remove_if(
      const std::function<bool(const PlannedVolume&)>& should_remove);
  // Returns a pidfd for a process in the executor's container, or a negative descriptor if none is
  // found.
  [[nodiscard]] Descriptor find_process() const;

  TaskFolder task_;
  InitFolder folder_;
  ContainerPlan plan_;
  Descriptor sandbox_;
};

}  // namespace meseta
