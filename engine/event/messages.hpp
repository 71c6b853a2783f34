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
  bool new_executor = false;  // Start the task's executor. If false, it must be running.
  bool checkpoint = false;    // The task survives restarts of the agent, if its framework asks.
  Ref<FrameworkInfo> owner;   // Null for tasks without custom executor if the cluster has no id.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("new_executor", self.new_executor);
    v("checkpoint", self.checkpoint);
    visit_since(5, v, "owner", self.owner);
  }
};

// Master to agent, which belongs to another cluster: it keeps its id and its tasks, and retries.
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
  std::optional<Duration> grace;              // Replaces the task's own grace period.
  Ref<PreemptionCause> preemption = nullptr;  // Null for other kills.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    visit_since(5, v, "grace", self.grace);
    visit_since(11, v, "preemption", self.preemption);
  }
};

// Master to agent: kill all tasks of the framework and forward no more updates of them.
struct ShutdownFramework {
  static constexpr const char* kName = "shutdown_framework";
  FrameworkId framework;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
  }
};

// Agent to master. Repeated until AckForward arrives.
struct Update {
  static constexpr const char* kName = "update";
  StatusUpdate status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Master to framework: an update from the agent, or one from the master, which has no uuid.
struct UpdateForward {
  static constexpr const char* kName = "update_forward";
  StatusUpdate status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Framework to master: it has received the update with this uuid.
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
