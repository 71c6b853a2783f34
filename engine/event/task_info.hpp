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

// The ids of the tasks that were launched together as one task group.
struct TaskGroup {
  std::vector<Text> tasks;
  friend bool operator==(const TaskGroup&, const TaskGroup&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
  }
};

struct TaskInfo {
  Text name;  // The task's id, which is unique among the framework's tasks that have not ended.
  AgentId agent;
  Ref<Resources> resources;  // The task's resources. Tasks of the same shape share this object.
  // The role of the offers from which the task is launched. Empty if the framework has a single
  // role.
  Text role;
  Text user;            // The user that the task runs as. If empty, the framework's user is used.
  Duration kill_grace;  // The time between SIGTERM and SIGKILL.
  Ref<ExecutorInfo> executor;  // The executor that runs the task. Null if `command` is set.
  // True if the payload has a command. A task has either a command or an executor.
  bool command = true;
  Text payload;
  // The task group that the task belongs to. Null if the task was launched alone.
  Ref<TaskGroup> group;
  // The checks and the time limit that the agent applies. Null if there are none, or if a custom
  // executor runs the checks.
  Ref<Supervision> supervision;
  // The task's priority. If absent, the framework's priority applies.
  std::optional<Priority> priority = {};
  // Limits how many tasks of this task's group may be preempted at a time. Null if there is no
  // limit.
  Ref<AwayLimit> away = nullptr;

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
