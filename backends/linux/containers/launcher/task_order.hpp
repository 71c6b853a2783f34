// TaskOrder tracks which tasks of one agent wait for another task of their task group before they
// start.
//
// A waiting task already has its container, and meseta-init only delays its program
// (common/init_protocol.hpp). So it can be killed and recovered like any other task.
//
// 1. A waiting task is released on disk before the engine receives the event that it waited for.
// 2. A task that fails releases no other task, because the engine then kills the whole group.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "backends/linux/containers/launcher/group_options.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

class TaskOrder {
 public:
  enum class Stage : std::uint8_t { Launched, Started, Finished };

  // Registers a task of a group and what it waits for. Call this function for each task, in the
  // group's order. Returns an error if the task's wait would create a cycle.
  [[nodiscard]] Result<void> add_task(const RunTask& run, const GroupOptions& terms);
  // Records in the task folder `folder` whether the task must wait. Call this function after the
  // folder is created and before meseta-init starts.
  [[nodiscard]] Result<void> hold(const TaskId& task, const std::string& folder);
  void recover(const TaskId& task, const std::string& folder);
  // Records that `task` has reached `stage`, and releases the tasks that were waiting for that.
  void set_stage(const TaskId& task, Stage stage);
  void forget(const TaskId& task) { waits_.erase(task); }

  [[nodiscard]] std::optional<Text> awaited_by(const TaskId& task) const;

 private:
  struct Wait {
    Text task;
    Stage stage = Stage::Finished;
    // The task folder of the waiting task, or empty if that folder does not exist yet.
    std::string folder;
  };
  std::map<TaskId, Wait> waits_;
  // The stages of the tasks in each framework's group whose last task has not been registered yet.
  // Each task is stored before its launch, so the first task can finish before the last task is
  // registered.
  std::map<FrameworkId, std::map<Text, Stage>> arriving_;
};

}  // namespace meseta
