// ParentSandboxes finds the executor's sandbox for the tasks of a task group.
//
// The launcher itself acts as the executor of a task group. The sandboxes of the tasks are inside
// the executor's sandbox, next to the folders that the tasks share. A task reuses the executor's
// sandbox if another task of the same executor is still known. Otherwise the executor gets a new
// sandbox.
//
// A checkpointed task stays known until it is reaped, so its executor's sandbox can be reused after
// the task has ended.
#pragma once

#include <map>
#include <memory>
#include <string>

#include "backends/linux/containers/common/sandbox.hpp"
#include "backends/linux/containers/volumes/member_paths.hpp"
#include "engine/base/id.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

class ExecutorSecrets;

// Each agent has its own ParentSandboxes.
class ParentSandboxes {
 public:
  // Registers a task, and returns the path of its executor's sandbox, which may not exist yet.
  // Returns an empty string if the task is not in a task group.
  [[nodiscard]] std::string add_task(const RunTask& run, const SandboxLocation& place);
  // Reserves `paths` in the executor's sandbox for `task`, after add_task(). Returns an error if
  // they conflict with the paths of another task of the same executor.
  [[nodiscard]] Result<void> claim(const TaskId& task, MemberPaths paths);
  // Registers a task that an earlier agent process has launched. `path` is the executor's sandbox
  // that add_task() returned at that time.
  void recover(const TaskId& task, const std::string& path, MemberPaths paths = {});
  // Returns the slot for the secrets of the task's executor, after add_task() or recover(). Later
  // tasks of the executor get the object that its first task has stored here.
  [[nodiscard]] std::shared_ptr<ExecutorSecrets>& secrets(const TaskId& task) {
    return all_.at(task).secrets;
  }
  void on_ended(const TaskId& task);
  void on_reaped(const TaskId& task) { all_.erase(task); }

 private:
  struct Entry {
    std::string path;
    bool outlives_agent = false;
    MemberPaths paths;
    std::shared_ptr<ExecutorSecrets> secrets;
    // The volumes that the tasks of this executor have had so far.
    std::shared_ptr<MemberPaths> earlier;
  };
  std::map<TaskId, Entry> all_;
};

}  // namespace meseta
