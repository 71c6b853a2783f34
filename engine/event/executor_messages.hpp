// ExecutorUpdate is one of the messages between agents and custom executors.
//
//     executor  -- SubscribeExecutor --> agent             the first message of each session
//               <- ExecutorSubscribed --
//               <- LaunchTasks, KillTask, MessageToExecutor, ShutdownExecutor --
//               -- ExecutorUpdate -->                      until ExecutorAcknowledged
//
// Messages between a framework and its executors pass through master and agent, and may be lost.
#pragma once

#include <vector>

#include "engine/event/info.hpp"

namespace meseta {

// Executor to agent: a status update for one of the executor's tasks.
struct ExecutorUpdate {
  static constexpr const char* kName = "executor_update";
  Text task;
  Time timestamp;
  TaskState state = TaskState::Running;  // The task's new state, which must not be Staging.
  StatusReason reason = StatusReason::None;
  Text message;
  Ref<StatusDetails> details;  // Never null, and `details->said` is a valid uuid.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("task", self.task);
    v("timestamp", self.timestamp);
    v("state", self.state);
    v("reason", self.reason);
    v("message", self.message);
    v("details", self.details);
  }
};

struct SubscribeExecutor {
  static constexpr const char* kName = "subscribe_executor";
  FrameworkId framework;
  Text executor;
  // The executor's tasks for which no status update has been acknowledged yet.
  std::vector<Text> tasks;
  // The executor's status updates that have not been acknowledged yet.
  std::vector<ExecutorUpdate> updates;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("executor", self.executor);
    v("tasks", self.tasks);
    v("updates", self.updates);
  }
};

struct ExecutorSubscribed {
  static constexpr const char* kName = "executor_subscribed";
  FrameworkId framework;
  Ref<ExecutorInfo> executor;
  Ref<FrameworkInfo> owner;
  AgentId agent;
  Ref<AgentInfo> host;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("executor", self.executor);
    v("owner", self.owner);
    v("agent", self.agent);
    v("host", self.host);
  }
};

// Agent to executor: the agent has received the status update whose uuid is `said`. If the task is
// checkpointed, the update is also stored durably.
struct ExecutorAcknowledged {
  static constexpr const char* kName = "executor_acknowledged";
  Text task;
  Uuid said;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("task", self.task);
    v("said", self.said);
  }
};

// Agent to executor: launch one task, or all tasks of a task group.
struct LaunchTasks {
  static constexpr const char* kName = "launch_tasks";
  std::vector<Ref<TaskInfo>> tasks;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
  }
};

// Tells an executor to kill all its tasks and then exit. A framework sends this through the master
// and the agent.
struct ShutdownExecutor {
  static constexpr const char* kName = "shutdown_executor";
  // The executor's framework. A framework need not set this, because the master knows the sender.
  FrameworkId framework;
  AgentId agent;
  Text executor;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("agent", self.agent);
    v("executor", self.executor);
  }
};

// Data that a framework sends to its executor, through the master and the agent. The message is
// lost if any of these is disconnected.
struct MessageToExecutor {
  static constexpr const char* kName = "message_to_executor";
  FrameworkId framework;
  AgentId agent;
  Text executor;
  Text data;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("agent", self.agent);
    v("executor", self.executor);
    v("data", self.data);
  }
};

// Data that an executor sends to its framework, through the agent and the master. The message is
// lost if any of these is disconnected.
struct MessageToFramework {
  static constexpr const char* kName = "message_to_framework";
  FrameworkId framework;
  AgentId agent;
  Text executor;
  Text data;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("agent", self.agent);
    v("executor", self.executor);
    v("data", self.data);
  }
};

}  // namespace meseta
