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

// Agent to master. Without an agent id it is new. With one it reregisters, and lists its tasks.
struct RegisterAgent {
  static constexpr const char* kName = "register_agent";
  AgentId agent;
  Ref<AgentInfo> info;
  struct Running {
    FrameworkId framework;
    Ref<TaskInfo> task;
    TaskState state = TaskState::Staging;         // The newest state.
    TaskState status_state = TaskState::Staging;  // The state in the unacknowledged update, if any,
    Uuid status_uuid;                             // and the uuid of that update.
    Ref<StatusDetails> details;                   // The lasting details of the latest update.
    Time since;                                   // When it reached `state`. 0: unknown.
    Ref<FrameworkInfo> owner;                     // Its framework, if the agent knows it.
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
  std::vector<Running> tasks;  // All but ended tasks whose last update is acknowledged.
  std::vector<Hosted> executors;
  Resources total;  // After operations, with lent resources. Empty if equal to those in `info`.
  std::vector<OperationStatus> outcomes;  // The unacknowledged outcomes of operations.
  Text principal;                         // The authenticated principal. Empty if there is none.
  std::vector<CompletedTask> completed;   // The latest ones, for display.
  std::uint32_t incarnation = 0;          // How many ids this process has given up before.
  ClusterId cluster;     // The cluster that it has registered with before, if that had an id.
  bool earlier = false;  // Its release knows no cluster ids. Set by the master's transport.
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

// Agent to master: it leaves forever and kills its tasks.
struct UnregisterAgent {
  static constexpr const char* kName = "unregister_agent";
  template <class Self, class V>
  static void visit_fields(Self&, V&&) {}
};

// Master to agent: its registration is durable. `agent` is its new id, or the one it had before.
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

// Master to agent, which reregistered without these tasks: send their final status.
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

// Master to agent: kill all tasks and refuse new ones. This holds until the session ends, or until
// a message with `over`.
struct Drain {
  static constexpr const char* kName = "drain";
  static constexpr std::uint32_t kSparingEncoding = 12;  // Earlier agents would kill all tasks.
  DrainTerms terms;
  bool over = false;
  std::vector<FrameworkId> spared = {};  // Their tasks run on, until a message without them.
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
  bool gone = false;  // An operator marked it gone: it keeps the id and must not register again.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("reason", self.reason);
    v("gone", self.gone);
  }
};

}  // namespace meseta
