// Record is one entry in a durable store, which survives a restart.
//
// The masters' registry and an agent's checkpoint are both sequences of records. Applying the
// records in order restores the state. A component may treat a record as durable once it has
// handled the `Stored` event for that record.
#pragma once

#include <variant>
#include <vector>

#include "engine/event/agent_records.hpp"
#include "engine/event/checkpoints.hpp"
#include "engine/event/info.hpp"
#include "engine/event/maintenance.hpp"
#include "engine/resources/quota_config.hpp"
#include "engine/resources/rate_limits.hpp"
#include "engine/resources/role_weight.hpp"

namespace meseta {

struct FrameworkAdmitted {
  FrameworkId framework;
  Ref<FrameworkInfo> info;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
    v("info", self.info);
  }
};

struct FrameworkRemoved {
  FrameworkId framework;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
  }
};

// Records a framework's id in the framework's own store, so that a restarted scheduler can fail
// over under the same id.
struct FrameworkIdentity {
  FrameworkId framework;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("framework", self.framework);
  }
};

struct WeightsUpdated {
  std::vector<RoleWeight> weights;  // The new weights of the listed roles.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("weights", self.weights);
  }
};

struct QuotasUpdated {
  std::vector<QuotaConfig> configs;  // The new quotas of the listed roles.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("configs", self.configs);
  }
};

struct RateLimitsUpdated {
  RateLimits limits;  // The new rate limits, which replace all previous limits.
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("limits", self.limits);
  }
};

struct MaintenanceScheduled {
  // The new maintenance schedule, which replaces the whole previous schedule.
  std::vector<MaintenanceWindow> windows;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("windows", self.windows);
  }
};

struct MachinesDown {
  std::vector<Machine> machines;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("machines", self.machines);
  }
};

// Records that the maintenance of these machines has ended. This also removes the machines from the
// maintenance schedule.
struct MachinesUp {
  std::vector<Machine> machines;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("machines", self.machines);
  }
};

using Record =
    std::variant<AgentAdmitted, AgentUnreachable, AgentReachable, FrameworkAdmitted,
                 FrameworkRemoved, AgentIdentity, FrameworkIdentity, WeightsUpdated, QuotasUpdated,
                 MaintenanceScheduled, MachinesDown, MachinesUp, AgentResources, RateLimitsUpdated,
                 TaskAccepted, TaskUpdated, TaskAcknowledged, TaskForgotten, AgentDeactivated,
                 AgentReactivated, AgentDraining, AgentDrained, AgentGone, AgentForgotten,
                 ExecutorAccepted, ExecutorForgotten>;

}  // namespace meseta
