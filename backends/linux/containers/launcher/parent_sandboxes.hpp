// ParentSandboxes finds the executor's sandbox for tasks of a group.
//
// The launcher itself acts as the executor of a group. The sandboxes of the tasks are inside the
// sandbox of the executor, beside the folders that the tasks share. All tasks that are launched
// while another one of the group is known have the same; after that there is a new one.
//
// A checkpointed task is known until it is reaped, so its group can go on after it has ended.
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

// Of one agent.
class ParentSandboxes {
 public:
  // Path of the executor's sandbox, which may not exist yet. Empty: the task is in no group.
  [[nodiscard]] std::string enter(const RunTask& run, const SandboxPlace& place);
  // After enter(). Refused: they conflict with those of another task of its executor.
  [[nodiscard]] Result<void> claim(const TaskId& task, MemberPaths paths);
  // An earlier process launched the task. `path`: as returned then.
  void recover(const TaskId& task, const std::string& path, MemberPaths paths = {});
  // After enter() or recover(). Later tasks of the executor get what its first one has put here.
  [[nodiscard]] std::shared_ptr<ExecutorSecrets>& secrets(const TaskId& task) {
    return all_.at(task).secrets;
  }
  void ended(const TaskId& task);
  void reaped(const TaskId& task) { all_.erase(task); }

 private:
  struct Entry {
    std::string path;
    bool outlives = false;
    MemberPaths paths;
    std::shared_ptr<ExecutorSecrets> secrets;
    std::shared_ptr<MemberPaths> earlier;  // The volumes that tasks of its executor have had.
  };
  std::map<TaskId, Entry> all_;
};

}  // namespace meseta
