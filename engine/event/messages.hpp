// RunTask is one of the messages about tasks between master, agents and frameworks.
//
// An agent registers first (registration_messages.hpp), a framework subscribes and gets offers
// (calls.hpp). Then tasks are launched, and their updates are forwarded and acknowledged. `kName`
// is the name of a message in summaries and transcripts.
#pragma once

#include <optional>
#include <vector>

#include "engine/event/info.hpp"

namespace meseta {

// Master to agent: launch this task.
struct RunTask {
  static constexpr const char* kName = "run_task";
  FrameworkId framework;
  Ref<TaskInfo> task;
  // If true, the agent must start the task's executor. If false, that executor must already be
  // running.
  bool new_executor = false;
  // True if the framework uses checkpointing, so that the task survives restarts of the agent.
  bool checkpoint = false;
  // The task's framework. Null only if the task has no custom executor and the cluster has no id.
  Ref<FrameworkInfo> owner;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("new_executor", self.new_executor);
    v("checkpoint", self.checkpoint);
    visit_since(5, v, "owner", self.owner);
  }
};

// Master to agent: the registration is refused because the agent belongs to another cluster. The
// agent keeps its id and its tasks, and retries.
struct AgentRefused {
  static constexpr const char* kName = "agent_refused";
  Text reason;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("reason", self.reason);
  }
};

// Master to agent: kill this task.
struct KillTask {
  static constexpr const char* kName = "kill_task";
  FrameworkId framework;
  Text task;
  std::optional<Duration> grace;  // If set, replaces the task's own grace period.
  // Why the task is preempted. Null if the kill is not a preemption.
  Ref<PreemptionCause> preemption = nullptr;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    visit_since(5, v, "grace", self.grace);
    visit_since(11, v, "preemption", self.preemption);
  }
};

// Master to agent: kill all tasks of the framework, and send no more status updates for these
// tasks.
struct ShutdownFramework {
  static constexpr const char* kName = "shutdown_framework";
  FrameworkId framework;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
  }
};

// Agent to master: a status update of a task. The agent repeats it until the AckForward arrives.
struct Update {
  static constexpr const char* kName = "update";
  StatusUpdate status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Master to framework: a status update of a task. It either comes from the agent, or the master has
// created it, in which case it has no uuid.
struct UpdateForward {
  static constexpr const char* kName = "update_forward";
  StatusUpdate status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Framework to master: the framework has received the status update with this uuid.
struct Ack {
  static constexpr const char* kName = "ack";
  AgentId agent;
  Text task;
  Uuid uuid;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("task", self.task);
    v("uuid", self.uuid);
  }
};

// Master to agent: the framework has received the update with this uuid.
struct AckForward {
  static constexpr const char* kName = "ack_forward";
  FrameworkId framework;
  Text task;
  Uuid uuid;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("uuid", self.uuid);
  }
};

}  // namespace meseta
