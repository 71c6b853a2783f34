// ApplyOperation is one of the messages about operations, task groups and executors.
#pragma once

#include <vector>

#include "engine/event/operation.hpp"

namespace meseta {

// Master to agent: replace `from` by `to` in the agent's total resources. `from` and `to` differ
// only in reservations and volumes.
struct ApplyOperation {
  static constexpr const char* kName = "apply_operation";
  // The framework that requested the operation. Invalid if an operator requested it.
  FrameworkId framework;
  Text operation;  // The id that the framework chose for the operation. May be empty.
  // An id that the master chooses. The agent repeats it in the OperationStatus that reports the
  // result.
  Uuid uuid;
  Resources from;
  Resources to;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("operation", self.operation);
    v("uuid", self.uuid);
    v("from", self.from);
    v("to", self.to);
  }
};

// Agent to master: the result of an operation. The agent repeats it until the OperationAckForward
// arrives.
struct OperationUpdate {
  static constexpr const char* kName = "operation_update";
  OperationStatus status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Master to framework: a status update of an operation. It either comes from the agent, or the
// master has created it, in which case it has no uuid.
struct OperationUpdateForward {
  static constexpr const char* kName = "operation_update_forward";
  OperationStatus status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Framework to master: the framework has received the operation update with this uuid.
struct OperationAck {
  static constexpr const char* kName = "operation_ack";
  AgentId agent;
  Text operation;
  Uuid uuid;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("operation", self.operation);
    v("uuid", self.uuid);
  }
};

// Master to agent: the framework has received the update with this uuid.
struct OperationAckForward {
  static constexpr const char* kName = "operation_ack_forward";
  FrameworkId framework;
  Text operation;
  Uuid uuid;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("operation", self.operation);
    v("uuid", self.uuid);
  }
};

// Framework to master: asks for the state of these operations, or of all known operations of the
// framework if the list is empty.
struct ReconcileOperations {
  static constexpr const char* kName = "reconcile_operations";
  struct Claim {
    Text operation;
    AgentId agent;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("operation", self.operation);
      v("agent", self.agent);
    }
  };
  std::vector<Claim> operations;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("operations", self.operations);
  }
};

// Agent to master: the agent's total resources have changed, because its revocable resources have
// changed.
struct AgentTotal {
  static constexpr const char* kName = "agent_total";
  Resources total;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("total", self.total);
  }
};

// Master to agent: launch all of these tasks or none.
struct RunTaskGroup {
  static constexpr const char* kName = "run_task_group";
  FrameworkId framework;
  std::vector<Ref<TaskInfo>> tasks;
  // If true, the agent must start the group's executor. If false, that executor must already be
  // running.
  bool new_executor = false;
  // True if the framework uses checkpointing, so that the tasks survive restarts of the agent.
  bool checkpoint = false;
  // The tasks' framework. Null only if the executor is not a custom one and the cluster has no id.
  Ref<FrameworkInfo> owner;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("tasks", self.tasks);
    v("new_executor", self.new_executor);
    v("checkpoint", self.checkpoint);
    visit_since(5, v, "owner", self.owner);
  }
};

// Agent to master: the executor has ended, and its own resources are free.
struct ExitedExecutor {
  static constexpr const char* kName = "exited_executor";
  FrameworkId framework;
  Text executor;
  std::int32_t status = 0;  // The exit status in the format of waitpid.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("executor", self.executor);
    v("status", self.status);
  }
};

}  // namespace meseta
