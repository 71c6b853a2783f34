// TaskStarted is one of the reports from the launcher about a task.
#pragma once

#include <cstdint>
#include <optional>

#include "engine/base/id.hpp"
#include "engine/base/text.hpp"
#include "engine/event/fields.hpp"
#include "engine/event/supervision.hpp"
#include "engine/event/task_state.hpp"

namespace meseta {

// The launcher's report that the task is running.
struct TaskStarted {
  static constexpr const char* kName = "task_started";
  FrameworkId framework;
  Text task;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
  }
};

// The launcher's report that the task has ended or could not be started. The state Gone without a
// reason means that the launcher was asked to recover a task that it does not know.
struct TaskEnded {
  static constexpr const char* kName = "task_ended";
  FrameworkId framework;
  Text task;
  TaskState state = TaskState::Finished;
  StatusReason reason = StatusReason::None;
  Text message;
  std::int32_t status = 0;  // The exit status in the format of waitpid.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("state", self.state);
    v("reason", self.reason);
    v("message", self.message);
    visit_since(5, v, "status", self.status);
  }
};

// The launcher's report of the result of one check. `value` has the same meaning as
// CheckResult::value.
struct TaskChecked {
  static constexpr const char* kName = "task_checked";
  FrameworkId framework;
  Text task;
  CheckPurpose purpose = CheckPurpose::Status;
  std::optional<std::int32_t> value;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("purpose", self.purpose);
    v("value", self.value);
  }
};

}  // namespace meseta
