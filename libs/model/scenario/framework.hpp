// FrameworkSpec describes one framework of a scenario, or several identical frameworks: how the
// framework handles offers and which workload it runs.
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
  // How a framework chooses an agent for a task among the offers that it has.
  enum class Placement : std::uint8_t {
    FirstFit,  // Chooses the first offer in which the task fits.
    BestFit,   // Chooses the offer that wastes the least. See model/workload/placer.hpp.
  };

  // The value of `policy` for the framework that runs the scenario's `services` and `jobs`. A
  // custom policy cannot have this name.
  static constexpr const char* kServices = "(services)";

  std::string name;
  // The number of identical frameworks. If there are several, they are named `name-0000`,
  // `name-0001` and so on.
  std::uint32_t count = 1;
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
  // The smallest offer that the framework wants. If empty, the value in PolicySpec applies.
  std::string min_allocatable_resources;
  // The offer constraints for the framework's role. May be empty.
  std::vector<ConstraintGroup> offer_constraints;

  // How long the master withholds resources that the framework declined or left unused.
  Duration refuse_seconds = seconds(5);
  // The time between periodic reconciliations. If it is 0, the framework reconciles only after it
  // subscribes.
  Duration reconciliation_interval = minutes(15);
  // If set, the framework makes additional reconciliations at this interval, to put load on the
  // master.
  std::optional<Duration> polls_every;
  // If true, the framework suppresses offers while none of its tasks is waiting.
  bool suppress_when_idle = true;
  std::uint32_t tasks_per_accept_max = 100;
  Placement placement = Placement::FirstFit;

  // Exactly one of `service`, `batch` and `trace` is set, unless `policy` names a policy that
  // supplies its own tasks.
  std::optional<ServiceLoad> service;
  std::optional<BatchLoad> batch;
  std::optional<TraceLoad> trace;
  // The name of a custom policy, or empty. See model/workload/custom_policies.hpp.
  std::string policy;
  // The changes to the services, in order of time, if `policy` is kServices. The first change
  // deploys the services file.
  std::vector<services::Change> changes;
  // If true, the framework sends a demand for what its tasks need, instead of receiving all offers.
  bool on_demand = false;
  std::vector<PolicyParameter> parameters;  // The parameters of the custom policy, sorted by name.
  // The priority of the framework's tasks. If unset, the role's priority applies.
  std::optional<Priority> priority = {};
  Duration grace = {};  // How long a task keeps running after it is asked to stop.
  // The maximum number of the framework's tasks that may be preempted and not yet replaced at one
  // time, or 0 for no limit. See AwayLimit.
  std::uint32_t away_max = 0;
  // The name of the framework's placement rules in Scenario::rules, or empty for none.
  std::string rules = {};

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
    // Only the services framework encodes `changes`, so the field does not alter the histories of
    // other scenarios.
    if (self.runs_services()) v("changes", self.changes);
    visit_since(9, v, "on_demand", self.on_demand);
    visit_since(10, v, "parameters", self.parameters);
    visit_since(11, v, "priority", self.priority);
    visit_since(11, v, "grace", self.grace);
    visit_since(11, v, "away_max", self.away_max);
    visit_since(13, v, "rules", self.rules);
  }
};

// Returns the name of one framework of the spec: `web` if `count` is 1, or else a numbered name
// such as `web-0007`. `index` counts from 0.
std::string framework_name(const FrameworkSpec& framework, std::uint32_t index);

// Returns true if `name` refers to the framework with this index, either by the framework's
// numbered name or by the name that all frameworks of the spec share.
bool is_called(const FrameworkSpec& framework, std::uint32_t index, const std::string& name);

}  // namespace meseta
