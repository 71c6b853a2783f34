// AgentIdentity is one of the checkpoints: records that an agent stores to recover after a restart.
//
// Tasks are checkpointed only if their framework asks for it (FrameworkInfo::checkpoint). Applied
// in order, the records give the tasks that have not ended and the updates not yet acknowledged.
#pragma once

#include <vector>

#include "engine/event/operation.hpp"

namespace meseta {

// The agent's id, with which it reregisters. Invalid: the agent gave its id up.
struct AgentIdentity {
  AgentId agent;
  ClusterId cluster;  // The cluster that the agent belongs to.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    visit_since(8, v, "cluster", self.cluster);
  }
};

// The agent's resources after operations.
struct AgentResources {
  Resources total;
  std::vector<OperationStatus> outcomes;  // The outcomes that are not acknowledged.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("total", self.total);
    v("outcomes", self.outcomes);
  }
};

// The agent accepted this task for launch.
struct TaskAccepted {
  FrameworkId framework;
  Ref<TaskInfo> task;
  Time started;  // The start time from updates that are no longer kept. 0 if there was none.
  Ref<FrameworkInfo> owner;  // The framework, so that a master without it can readmit it.
  Ref<PreemptionCause> preemption = nullptr;  // Null unless the task is being preempted.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    visit_since(7, v, "started", self.started);
    visit_since(8, v, "owner", self.owner);
    visit_since(11, v, "preemption", self.preemption);
  }
};

// A status update that is sent until it is acknowledged.
struct TaskUpdated {
  StatusUpdate status;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("status", self.status);
  }
};

// The task's oldest unacknowledged update was acknowledged.
struct TaskAcknowledged {
  FrameworkId framework;
  Text task;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
  }
};

// The task has ended and all its updates are acknowledged.
struct TaskForgotten {
  FrameworkId framework;
  Text task;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
  }
};

// The agent accepted this executor for checkpointed tasks.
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

// The executor has ended.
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
