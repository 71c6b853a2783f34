// TaskInfo is the description of a task that a framework launches.
#pragma once

#include <optional>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/ref.hpp"
#include "engine/base/text.hpp"
#include "engine/base/time.hpp"
#include "engine/event/executor_info.hpp"
#include "engine/event/preemption.hpp"
#include "engine/event/supervision.hpp"
#include "engine/resources/resources.hpp"

namespace meseta {

// Tasks that were launched together.
struct TaskGroup {
  std::vector<Text> tasks;
  friend bool operator==(const TaskGroup&, const TaskGroup&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
  }
};

struct TaskInfo {
  Text name;  // Unique among the framework's tasks that have not ended.
  AgentId agent;
  Ref<Resources> resources;    // Shared by tasks of one shape.
  Text role;                   // The role of the offers. Empty if the framework has a single role.
  Text user;                   // The user it runs as. Empty: the framework's user.
  Duration kill_grace;         // The time between SIGTERM and SIGKILL.
  Ref<ExecutorInfo> executor;  // The executor that runs the task. Null if `command` is set.
  bool command = true;         // The payload has a command. A task has a command or an executor.
  Text payload;
  Ref<TaskGroup> group;          // Null if the task was launched alone.
  Ref<Supervision> supervision;  // Null if there are no checks, or if a custom executor does them.
  std::optional<Priority> priority = {};  // Absent: that of the framework.
  Ref<AwayLimit> away = nullptr;          // Null if there is no limit.

  friend bool operator==(const TaskInfo&, const TaskInfo&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("agent", self.agent);
    v("resources", self.resources);
    v("role", self.role);
    v("user", self.user);
    v("kill_grace", self.kill_grace);
    v("executor", self.executor);
    v("command", self.command);
    v("payload", self.payload);
    visit_since(5, v, "group", self.group);
    visit_since(7, v, "supervision", self.supervision);
    visit_since(11, v, "priority", self.priority);
    visit_since(11, v, "away", self.away);
  }
};

}  // namespace meseta
