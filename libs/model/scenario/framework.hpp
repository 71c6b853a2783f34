// FrameworkSpec is one framework of a scenario, or several identical ones: how it treats offers and
// what it runs.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/base/time.hpp"
#include "engine/constraints/offer_constraints.hpp"
#include "engine/event/fields.hpp"
#include "engine/resources/capabilities.hpp"
#include "model/scenario/load.hpp"
#include "services/change.hpp"

namespace meseta {

// A setting of a custom policy.
struct PolicyParameter {
  std::string name;
  std::string value;

  friend bool operator==(const PolicyParameter&, const PolicyParameter&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("value", self.value);
  }
};

struct FrameworkSpec {
  // How a framework chooses among the agents that it is offered.
  enum class Placement : std::uint8_t {
    FirstFit,  // The first that has room, in the order of the offers.
    BestFit,   // The one with the least waste, see model/workload/placer.hpp.
  };

  // The policy of the framework that runs `services` and `jobs`. No custom one has such a name.
  static constexpr const char* kServices = "(services)";

  std::string name;
  std::uint32_t count = 1;  // Above 1: named `name-0000`, `name-0001` and so on.
  std::string role = "*";
  std::string user = "root";
  std::string principal;
  Duration failover_timeout;
  bool checkpoint = false;
  Capabilities capabilities{.revocable_resources = true,
                            .shared_resources = true,
                            .gpu_resources = true,
                            .reservation_refinement = true,
                            .region_aware = true};
  bool partition_aware = true;
  std::string min_allocatable_resources;           // Empty: that of the policy.
  std::vector<ConstraintGroup> offer_constraints;  // For its role. Empty: none.

  Duration refuse_seconds = seconds(5);            // Filter for declined and unused resources.
  Duration reconciliation_interval = minutes(15);  // 0: only after subscribing.
  std::optional<Duration> polls_every;             // Interval of additional reconciliations.
  bool suppress_when_idle = true;                  // Suppress offers while no task waits.
  std::uint32_t tasks_per_accept_max = 100;
  Placement placement = Placement::FirstFit;

  // Exactly one of the four is set.
  std::optional<ServiceLoad> service;
  std::optional<BatchLoad> batch;
  std::optional<TraceLoad> trace;
  std::string policy;  // Name of a custom policy, see model/workload/custom_policies.hpp.
  // With kServices: the first change brings up the file, and the others follow in time.
  std::vector<services::Change> changes;
  bool on_demand = false;  // It asks for what its tasks need, instead of getting all offers.
  std::vector<PolicyParameter> parameters;  // Of `policy`, sorted by name.
  std::optional<Priority> priority = {};    // Without: that of the role.
  Duration grace = {};                      // A killed task runs on for so long.
  std::uint32_t away_max = 0;               // Of all its tasks, see AwayLimit. 0: no limit.
  std::string rules = {};                   // A name in Scenario::rules, or empty.

  [[nodiscard]] bool runs_services() const { return policy == kServices; }

  friend bool operator==(const FrameworkSpec&, const FrameworkSpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("name", self.name);
    v("count", self.count);
    v("role", self.role);
    v("user", self.user);
    v("principal", self.principal);
    v("failover_timeout", self.failover_timeout);
    v("checkpoint", self.checkpoint);
    v("capabilities", self.capabilities);
    v("partition_aware", self.partition_aware);
    v("min_allocatable_resources", self.min_allocatable_resources);
    v("offer_constraints", self.offer_constraints);
    v("refuse_seconds", self.refuse_seconds);
    v("reconciliation_interval", self.reconciliation_interval);
    v("polls_every", self.polls_every);
    v("suppress_when_idle", self.suppress_when_idle);
    v("tasks_per_accept_max", self.tasks_per_accept_max);
    v("placement", self.placement);
    v("service", self.service);
    v("batch", self.batch);
    v("trace", self.trace);
    v("policy", self.policy);
    if (self.runs_services()) v("changes", self.changes);  // So other histories stay as they are.
    visit_since(9, v, "on_demand", self.on_demand);
    visit_since(10, v, "parameters", self.parameters);
    visit_since(11, v, "priority", self.priority);
    visit_since(11, v, "grace", self.grace);
    visit_since(11, v, "away_max", self.away_max);
    visit_since(13, v, "rules", self.rules);
  }
};

// `web`, or `web-0007` if there are several. `index` counts from 0.
std::string framework_name(const FrameworkSpec& framework, std::uint32_t index);

// Whether `name` is the name of the framework with this index, or the common name of several.
bool is_called(const FrameworkSpec& framework, std::uint32_t index, const std::string& name);

}  // namespace meseta
