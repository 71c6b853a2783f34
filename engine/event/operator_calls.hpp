// OperatorReply is the master's answer to an operator call. This file also has most of the operator
// calls.
//
// Each call has a number in its field `call`. The master answers on the same session with exactly
// one reply that has this number. It replies when it refuses the call, or when the call's effect is
// stored durably. `principal` is the authenticated caller, and is empty if the caller was not
// authenticated.
#pragma once

#include <cstdint>
#include <vector>

#include "engine/event/agent_calls.hpp"
#include "engine/event/maintenance.hpp"
#include "engine/event/operation.hpp"

namespace meseta {

struct OperatorReply {
  static constexpr const char* kName = "operator_reply";
  std::uint64_t call = 0;
  Text error;           // Why the call was refused. Empty if the call succeeded.
  bool denied = false;  // True if the call was refused because the principal is not authorized.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("error", self.error);
    v("denied", self.denied);
  }
};

// Replaces the maintenance schedule.
struct UpdateMaintenance {
  static constexpr const char* kName = "update_maintenance";
  std::uint64_t call = 0;
  std::vector<MaintenanceWindow> windows;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("windows", self.windows);
    v("principal", self.principal);
  }
};

// Takes these machines down for maintenance. They must be in the maintenance schedule.
struct StartMaintenance {
  static constexpr const char* kName = "start_maintenance";
  std::uint64_t call = 0;
  std::vector<Machine> machines;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("machines", self.machines);
    v("principal", self.principal);
  }
};

// Brings these machines back up, and removes them from the schedule.
struct StopMaintenance {
  static constexpr const char* kName = "stop_maintenance";
  std::uint64_t call = 0;
  std::vector<Machine> machines;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("machines", self.machines);
    v("principal", self.principal);
  }
};

struct OperateOnAgent {
  static constexpr const char* kName = "operate_on_agent";
  std::uint64_t call = 0;
  AgentId agent;
  // The operation, which can be of any type except a launch. It applies to resources that no task
  // uses.
  Operation operation;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("agent", self.agent);
    v("operation", self.operation);
    v("principal", self.principal);
  }
};

// An operator call that removes a framework, with the same effect as the framework's own Teardown
// call.
struct TeardownFramework {
  static constexpr const char* kName = "teardown_framework";
  std::uint64_t call = 0;
  FrameworkId framework;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("framework", self.framework);
    v("principal", self.principal);
  }
};

// An operator call that kills one task, with the same effect as the framework's own Kill call.
struct KillFrameworkTask {
  static constexpr const char* kName = "kill_framework_task";
  std::uint64_t call = 0;
  FrameworkId framework;
  Text task;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("framework", self.framework);
    v("task", self.task);
    v("principal", self.principal);
  }
};

}  // namespace meseta
