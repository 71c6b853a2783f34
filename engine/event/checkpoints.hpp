// AgentIdentity is one of the checkpoints: records that an agent stores to recover after a restart.
//
// Tasks are checkpointed only if their framework asks for it (FrameworkInfo::checkpoint). Applying
// the records in order yields the tasks that have not ended, and the status updates that are not
// yet acknowledged.
#pragma once

#include <vector>

#include "engine/event/operation.hpp"

namespace meseta {

// Records the id under which the agent reregisters after a restart. An invalid id means that the
// agent has discarded its id.
struct AgentIdentity {
  AgentId agent;
  ClusterId cluster;  // The cluster that the agent belongs to.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    visit_since(8, v, "cluster", self.cluster);
  }
};

// Records the agent's total resources after operations have changed its reservations and volumes.
struct AgentResources {
  Resources total;
  // The results of operations that have not been acknowledged yet.
  std::vector<OperationStatus> outcomes;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("total", self.total);
    v("outcomes", self.outcomes);
  }
};

// Records that the agent has accepted this task for launch.
struct TaskAccepted {
  FrameworkId framework;
  Ref<TaskInfo> task;
  // The time at which the task started to run, taken from a status update that compaction may have
  // removed. 0 if no start time is recorded.
  Time started;
  // The task's framework. It is stored so that a master that does not know the framework can admit
  // it again.
  Ref<FrameworkInfo> owner;
  // Why the task is being preempted. Null if it is not being preempted.
  Ref<PreemptionCause> preemption = nullptr;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    visit_since(7, v, "started", self.started);
    visit_since(8, v, "owner", self.owner);
    visit_since(11, v, "preemption", self.preemption);
  }
};

// Records a status update, which the agent resends until it is acknowledged.
struct TaskUpdated {
  StatusUpdate status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// Records that the task's oldest unacknowledged status update has been acknowledged.
struct TaskAcknowledged {
  FrameworkId framework;
  Text task;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
  }
};

// Records that the task has ended and that all its status updates are acknowledged.
struct TaskForgotten {
  FrameworkId framework;
  Text task;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
  }
};

// Records that the agent has accepted this executor for checkpointed tasks.
struct ExecutorAccepted {
  FrameworkId framework;
  Ref<ExecutorInfo> executor;
  Ref<FrameworkInfo> owner;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("executor", self.executor);
    v("owner", self.owner);
  }
};

// Records that the executor has ended.
struct ExecutorForgotten {
  FrameworkId framework;
  Text executor;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("executor", self.executor);
  }
};

}  // namespace meseta
