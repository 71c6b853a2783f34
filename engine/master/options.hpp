// MasterOptions is the configuration of a master, with the defaults of Mesos.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>

#include "engine/allocator/options.hpp"
#include "engine/authorizer/acls.hpp"
#include "engine/authorizer/authorization_policy.hpp"
#include "engine/authorizer/limits.hpp"
#include "engine/base/external_frameworks.hpp"
#include "engine/base/time.hpp"
#include "engine/constraints/text_matchers.hpp"
#include "engine/master/preemption_options.hpp"
#include "engine/resources/rate_limits.hpp"

namespace meseta {

inline constexpr Duration kLimitedOfferTimeout = minutes(5);

struct MasterOptions {
  // These weights and quotas apply to roles without a record in the registry. Later changes by
  // operators are stored there, and apply after the next election, too. If the quotas here
  // contradict the stored ones, all quotas here are ignored.
  AllocatorOptions allocator;

  // The time after which an unanswered offer is rescinded. At least 1 ms. If absent, offers have no
  // timeout. With rate limits, where answers can be queued for hours, it is kLimitedOfferTimeout.
  std::optional<Duration> offer_timeout;

  // An agent that misses this many consecutive pings is marked unreachable.
  Duration agent_ping_interval = seconds(15);
  std::uint32_t agent_pings_missed_max = 5;

  // The time after which a disconnected agent is marked unreachable, also after an election.
  // Frameworks have at least this time to fail over after an election.
  Duration agent_reregister_timeout = minutes(10);

  // The largest share and number of agents that may be marked unreachable because they did not
  // reregister after an election. If more are missing, the master resigns instead, so that an
  // operator can find the cause. The share is that of the reachable agents in the registry.
  std::uint32_t recovery_agent_removals_per_million = 1'000'000;
  std::uint32_t recovery_agent_removals_max = UINT32_MAX;

  // The time between marking two agents unreachable. An agent that answers before its turn is kept.
  // If absent, there is no delay. Within the bounds of RateLimiter.
  std::optional<Duration> agent_removal_interval;

  // The access control lists. Authorizer::set() must accept them.
  Acls acls;
  AclLimits acl_limits;

  // The rate limits for frameworks, unless the registry has others. validate() must accept them.
  RateLimits rate_limits;

  // If there are quotas, a new leader makes no offers until this share of the reachable agents in
  // the registry has reregistered, in thousandths, or until the timeout. The share is 0 to 1000,
  // the timeout 0 to 365 days. If one of them is 0, offers are made at once.
  std::uint32_t quota_recovery_agents_milli = 800;
  Duration quota_recovery_timeout = minutes(10);

  // The regex engine for offer constraints. If null, constraints with regexes are refused.
  std::shared_ptr<TextMatchers> text_matchers;

  Duration failover_timeout_max = days(365);  // Longer failover timeouts are cut to this.

  std::uint32_t task_name_size_max = 255;                   // The longest task id, in bytes.
  std::uint32_t framework_roles_max = 1'000;                // The most roles of one framework.
  std::uint32_t completed_frameworks_max = 50;              // The removed frameworks that are kept.
  std::uint32_t completed_tasks_per_framework_max = 1'000;  // The ended tasks that are kept.
  std::uint32_t gone_agents_max = 102'400;                  // The gone agents that are kept.
  std::uint32_t unreachable_agents_max =
      102'400;                                  // The unreachable agents that are kept. At least 1.
  std::uint32_t offers_per_call_max = 100'000;  // The most offers in one ACCEPT or DECLINE.
  std::uint32_t tasks_per_call_max = 100'000;   // The most tasks in one ACCEPT or RECONCILE.
  // The most unacknowledged operations of a framework, and the most operations in one call.
  std::uint32_t operations_max = 10'000;
  std::uint32_t weights_per_call_max = 1'024;  // The most weights that one call can set.

  std::uint32_t maintenance_windows_max = 10'000;    // The most windows in the schedule.
  std::uint32_t maintenance_machines_max = 100'000;  // The most machines in the schedule or a call.
  std::uint32_t machine_name_size_max = 255;         // The longest hostname or ip, in bytes.

  // The authorizer of a module, which is asked in addition to the ACLs. May be null.
  std::shared_ptr<const AuthorizationPolicy> authorization_policy;

  // The descriptions of all tasks and executors of an agent, which it sends to each new master.
  std::uint64_t described_bytes_per_agent_max = 128U << 20U;

  // While most agents are lost, each is marked unreachable this much later, so that a standby can
  // take over first (handover.hpp). The session timeout, or 0 for a single master.
  Duration handover_grace = {};

  PreemptionOptions preemption = {};

  // Null unless the cluster is simulated and served. It must outlive the master.
  const ExternalFrameworks* externals = nullptr;

  // Whether frameworks can take room without tasks. Only for simulations without a failover.
  bool allotments = false;

  // If true, an agent without a domain cannot register. It keeps its tasks, and keeps trying.
  bool require_agent_domain = false;

  // An agent that has this many executors is not offered until one of them ends. Tasks with a
  // command do not count. If absent, there is no limit.
  std::optional<std::uint32_t> executors_per_agent_max = {};
};

}  // namespace meseta
