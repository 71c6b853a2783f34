// RegisterAgent is one of the messages with which agents register and leave.
#pragma once

#include <vector>

#include "engine/event/drain_terms.hpp"
#include "engine/event/operation.hpp"

namespace meseta {

// A task that has ended and whose updates are all acknowledged.
struct CompletedTask {
  FrameworkId framework;
  Ref<TaskInfo> task;
  TaskState state = TaskState::Finished;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("task", self.task);
    v("state", self.state);
  }
};

// Agent to master: asks to register. Without an agent id, the agent registers as a new agent. With
// an id, the agent reregisters and lists its tasks.
struct RegisterAgent {
  static constexpr const char* kName = "register_agent";
  AgentId agent;
  Ref<AgentInfo> info;
  struct Running {
    FrameworkId framework;
    Ref<TaskInfo> task;
    TaskState state = TaskState::Staging;  // The task's newest state.
    // The state in the task's unacknowledged status update, if there is such an update.
    TaskState status_state = TaskState::Staging;
    // The uuid of the task's unacknowledged status update, if there is such an update.
    Uuid status_uuid;
    // The details of the task's latest status update, without the parts that are sent only once
    // (see lasting()).
    Ref<StatusDetails> details;
    Time since;  // The time at which the task reached `state`, or 0 if that is unknown.
    Ref<FrameworkInfo> owner;  // The task's framework. Null if the agent does not know it.
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("framework", self.framework);
      v("task", self.task);
      v("state", self.state);
      v("status_state", self.status_state);
      v("status_uuid", self.status_uuid);
      visit_since(7, v, "details", self.details);
      visit_since(8, v, "since", self.since);
      visit_since(8, v, "owner", self.owner);
    }
  };
  struct Hosted {
    FrameworkId framework;
    Ref<ExecutorInfo> executor;
    Ref<FrameworkInfo> owner;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("framework", self.framework);
      v("executor", self.executor);
      visit_since(8, v, "owner", self.owner);
    }
  };
  // The agent's tasks, except for tasks that have ended and whose final status update is
  // acknowledged.
  std::vector<Running> tasks;
  std::vector<Hosted> executors;
  // The agent's current total, including the effects of operations and any revocable resources.
  // Empty if it equals `info->resources`.
  Resources total;
  // The results of operations that have not been acknowledged yet.
  std::vector<OperationStatus> outcomes;
  Text principal;  // The principal with which the agent has authenticated. Empty if there is none.
  // The most recently completed tasks. The master only displays them.
  std::vector<CompletedTask> completed;
  // The number of agent ids that this agent process has had and discarded before.
  std::uint32_t incarnation = 0;
  // The cluster with which the agent has registered before. Invalid if there is none, or if that
  // cluster had no id.
  ClusterId cluster;
  // True if the agent runs an earlier release that has no cluster ids. The master's transport sets
  // this field.
  bool earlier = false;
  std::vector<PreemptedTask> preempted = {};
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    v("info", self.info);
    v("tasks", self.tasks);
    v("executors", self.executors);
    v("total", self.total);
    v("outcomes", self.outcomes);
    v("principal", self.principal);
    v("completed", self.completed);
    visit_since(7, v, "incarnation", self.incarnation);
    visit_since(8, v, "cluster", self.cluster);
    visit_since(8, v, "earlier", self.earlier);
    visit_since(11, v, "preempted", self.preempted);
  }
};

// Agent to master: the agent leaves the cluster permanently and kills its tasks.
struct UnregisterAgent {
  static constexpr const char* kName = "unregister_agent";
  template <class Self, class V>
  static void visit_fields(Self&, V&&) {}
};

// Master to agent: the registration has succeeded and is stored durably. `agent` is the agent's new
// id, or its previous id if it has reregistered.
struct AgentRegistered {
  static constexpr const char* kName = "agent_registered";
  AgentId agent;
  ClusterId cluster;  // From now on the agent belongs to this cluster.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("agent", self.agent);
    visit_since(8, v, "cluster", self.cluster);
  }
};

// Master to agent: the master has records of these tasks, but the agent did not list them when it
// reregistered. The agent must send a final status update for each.
struct MissedTasks {
  static constexpr const char* kName = "missed_tasks";
  struct Missed {
    FrameworkId framework;
    Ref<TaskInfo> task;
    template <class Self, class V>
    static void visit_fields(Self& self, V&& v) {
      v("framework", self.framework);
      v("task", self.task);
    }
  };
  std::vector<Missed> tasks;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("tasks", self.tasks);
  }
};

// Master to agent: kill all tasks and refuse new tasks. The drain lasts until the session ends, or
// until the master sends a Drain with `over` set.
struct Drain {
  static constexpr const char* kName = "drain";
  // The first version of the encoding that has `spared`. An agent with an earlier version would
  // kill all tasks.
  static constexpr std::uint32_t kSparingEncoding = 12;
  DrainTerms terms;
  bool over = false;
  // The frameworks whose tasks keep running until a later Drain message omits these frameworks.
  std::vector<FrameworkId> spared = {};
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("terms", self.terms);
    v("over", self.over);
    visit_since(kSparingEncoding, v, "spared", self.spared);
  }
};

// Master to agent: kill all tasks, drop the agent id and register as a new agent.
struct ShutdownAgent {
  static constexpr const char* kName = "shutdown_agent";
  Text reason;
  // True if an operator has marked the agent gone. The agent then keeps its id, and must not
  // register again.
  bool gone = false;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("reason", self.reason);
    v("gone", self.gone);
  }
};

}  // namespace meseta
