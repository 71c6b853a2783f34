// PolicySpec is the configuration of the masters in a scenario.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "engine/allocator/quota_check.hpp"
#include "engine/authorizer/acls.hpp"
#include "engine/base/time.hpp"
#include "engine/master/preemption_options.hpp"
#include "engine/resources/rate_limits.hpp"
#include "engine/resources/role_weight.hpp"
#include "engine/resources/team_settings.hpp"

namespace meseta {

struct PolicySpec {
  std::uint32_t masters = 1;
  std::string allocator = "drf";
  Duration allocation_interval = seconds(1);
  std::optional<Duration> allocation_batch = milliseconds(10);
  std::optional<Duration> offer_timeout;
  std::string min_allocatable_resources = "cpus:0.01|mem:32";
  Duration agent_ping_timeout = seconds(15);
  std::uint32_t max_agent_ping_timeouts = 5;
  Duration agent_reregister_timeout = minutes(10);
  std::uint32_t recovery_agent_removals_per_million = 1'000'000;
  std::optional<Duration> agent_removal_interval;
  // The roles that frameworks may use. If empty, any role is allowed.
  std::vector<std::string> roles;
  // The weights of roles, sorted by role. A role that is not listed has weight 1.
  std::vector<RoleWeight> weights;
  std::vector<std::string> fair_sharing_excluded_resource_names;
  bool filter_gpu_resources = true;
  std::string domain;  // The domain in which the masters are located. May be empty.
  // The names of the agents whose resources are offered. If unset, all agents are offered.
  std::optional<std::vector<std::string>> whitelist;

  std::string max_offer;  // The maximum size of one offer, or empty for no limit.
  // The quotas of roles. They have been checked to be consistent with each other.
  std::vector<QuotaConfig> quotas;
  RateLimits rate_limits;
  Acls acls;
  PreemptionOptions preemption = {};
  std::vector<TeamSettings> teams = {};

  friend bool operator==(const PolicySpec&, const PolicySpec&) = default;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("masters", self.masters);
    v("allocator", self.allocator);
    v("allocation_interval", self.allocation_interval);
    v("allocation_batch", self.allocation_batch);
    v("offer_timeout", self.offer_timeout);
    v("min_allocatable_resources", self.min_allocatable_resources);
    v("agent_ping_timeout", self.agent_ping_timeout);
    v("max_agent_ping_timeouts", self.max_agent_ping_timeouts);
    v("agent_reregister_timeout", self.agent_reregister_timeout);
    v("recovery_agent_removals_per_million", self.recovery_agent_removals_per_million);
    v("agent_removal_interval", self.agent_removal_interval);
    v("roles", self.roles);
    v("weights", self.weights);
    v("fair_sharing_excluded_resource_names", self.fair_sharing_excluded_resource_names);
    v("filter_gpu_resources", self.filter_gpu_resources);
    v("domain", self.domain);
    v("whitelist", self.whitelist);
    v("max_offer", self.max_offer);
    v("quotas", self.quotas);
    v("rate_limits", self.rate_limits);
    v("acls", self.acls);
    visit_since(11, v, "preemption", self.preemption);
    visit_since(22, v, "teams", self.teams);
  }
};

}  // namespace meseta
