// UpdateWeights is one of the operator calls that change policies. See operator_calls.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/base/text.hpp"
#include "engine/resources/quota_config.hpp"
#include "engine/resources/rate_limits.hpp"
#include "engine/resources/role_weight.hpp"
#include "engine/resources/team_settings.hpp"

namespace meseta {

// Sets the weights of these roles. The weights of other roles do not change.
struct UpdateWeights {
  static constexpr const char* kName = "update_weights";
  std::uint64_t call = 0;
  std::vector<RoleWeight> weights;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("weights", self.weights);
    v("principal", self.principal);
  }
};

// Sets the quotas of these roles. If one quota is invalid, none is set. The quotas of other roles
// do not change.
struct UpdateQuotas {
  static constexpr const char* kName = "update_quotas";
  std::uint64_t call = 0;
  std::vector<QuotaConfig> configs;
  bool forced = false;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("configs", self.configs);
    v("forced", self.forced);
    v("principal", self.principal);
  }
};

// Replaces all rate limits.
struct UpdateRateLimits {
  static constexpr const char* kName = "update_rate_limits";
  std::uint64_t call = 0;
  RateLimits limits;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("limits", self.limits);
    v("principal", self.principal);
  }
};

// Replaces all teams. Only the master's own process can send this event, and there is no reply. A
// master also accepts it while it is not the leader, and keeps the teams in memory across
// elections. The teams are not stored in the registry.
struct UpdateTeams {
  static constexpr const char* kName = "update_teams";
  std::vector<TeamSettings> teams;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("teams", self.teams);
  }
};

// Replaces the whitelist of agents that may be offered. The whitelist is not stored in the
// registry, so the caller must send it again to each new leader.
struct UpdateWhitelist {
  static constexpr const char* kName = "update_whitelist";
  std::uint64_t call = 0;
  // The hostnames of the agents to offer. If absent, all agents are offered.
  std::optional<std::vector<Text>> hostnames;
  Text principal;
  template <class Self, class V>
  static void visit_fields(Self& self, V&& v) {
    v("call", self.call);
    v("hostnames", self.hostnames);
    v("principal", self.principal);
  }
};

}  // namespace meseta
