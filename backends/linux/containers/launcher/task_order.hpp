// TaskOrder is which tasks of one agent wait for another task of their group.
//
// A task that waits has its container already, and the init holds back the program
// (container/init_protocol.hpp). So it is killed and recovered like any other task.
//
// 1. A task is released on disk before the engine hears of the event that it has waited for.
// 2. A failure releases nothing: the engine then kills the group.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>

#include "backends/linux/containers/launcher/group_terms.hpp"
#include "engine/event/messages.hpp"

namespace meseta {

class TaskOrder {
 public:
  enum class Stage : std::uint8_t { Launched, Started, Finished };

  // For each task of a group, in the group's order. Refused: it closes a cycle.
  [[nodiscard]] Result<void> enter(const RunTask& run, const GroupTerms& terms);
  // The task has this folder now, and its init comes next.
  [[nodiscard]] Result<void> hold(const TaskId& task, const std::string& folder);
  void recover(const TaskId& task, const std::string& folder);
  // Releases those that have waited for this.
  void reach(const TaskId& task, Stage stage);
  void forget(const TaskId& task) { waits_.erase(task); }

  [[nodiscard]] std::optional<Text> awaited_by(const TaskId& task) const;

 private:
  struct Wait {
    Text task;
    Stage stage = Stage::Finished;
    std::string folder;  // Of the task that waits; empty: it has none yet.
  };
  std::map<TaskId, Wait> waits_;
  // Of a group whose last task has not entered. Each task is stored before its launch, so the first
  // can finish before that.
  std::map<FrameworkId, std::map<Text, Stage>> arriving_;
};

}  // namespace meseta
