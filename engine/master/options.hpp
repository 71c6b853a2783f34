// MasterOptions is the configuration of a master. The defaults are the same as in Mesos.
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
  // The allocator's options. The weights and quotas in them apply only to roles that have no record
  // in the registry. Changes by operators are stored in the registry, and so also apply after the
  // next election. If the quotas in these options contradict the stored quotas, all quotas in these
  // options are ignored.
  AllocatorOptions allocator;

  // The time after which an unanswered offer is rescinded. It must be at least 1 ms. If it is
  // unset, offers do not time out, unless rate limits are set. In that case kLimitedOfferTimeout
  // applies, because a framework's answer can be queued for hours.
  std::optional<Duration> offer_timeout;

  // An agent is pinged every `agent_ping_interval`, and is marked unreachable after it has missed
  // `agent_pings_missed_max` consecutive pings.
  Duration agent_ping_interval = seconds(15);
  std::uint32_t agent_pings_missed_max = 5;

  // How long an agent has to reregister, after it has disconnected or after an election, before it
  // is marked unreachable. Frameworks get at least this much time to resubscribe after an election.
  Duration agent_reregister_timeout = minutes(10);

  // The largest fraction (in millionths) and the largest number of agents that may be marked
  // unreachable because they did not reregister after an election. If more agents are missing, the
  // master resigns instead, so that an operator can find the cause. The fraction is relative to the
  // agents that the registry lists as reachable.
  std::uint32_t recovery_agent_removals_per_million = 1'000'000;
  std::uint32_t recovery_agent_removals_max = UINT32_MAX;

  // The minimum time between marking two agents unreachable. An agent that answers while it waits
  // for its turn is kept. If this is unset, there is no delay. It must be between kRateIntervalMin
  // and kRateIntervalMax.
  std::optional<Duration> agent_removal_interval;

  // The access control lists. Authorizer::set() must accept them.
  Acls acls;
  AclLimits acl_limits;

  // The rate limits for framework calls. Limits stored in the registry take precedence. validate()
  // must accept these limits.
  RateLimits rate_limits;

  // If there are quotas, a new leader makes no offers until enough agents have reregistered or
  // `quota_recovery_timeout` has passed. `quota_recovery_agents_milli` is the required fraction of
  // the registry's reachable agents, in thousandths (0 to 1000). The timeout is 0 to 365 days. If
  // either value is 0, offers are made immediately.
  std::uint32_t quota_recovery_agents_milli = 800;
  Duration quota_recovery_timeout = minutes(10);

  // The regex engine for offer constraints. If null, constraints with regexes are refused.
  std::shared_ptr<TextMatchers> text_matchers;

  // The maximum failover timeout. A framework that asks for a longer timeout gets the maximum,
  // unless it also has a drain delay. Such a framework is the master's own, and never times out.
  Duration failover_timeout_max = days(365);

  std::uint32_t task_name_size_max = 255;       // The maximum length of a task id, in bytes.
  std::uint32_t framework_roles_max = 1'000;    // The maximum number of roles per framework.
  std::uint32_t completed_frameworks_max = 50;  // How many removed frameworks are remembered.
  // How many ended tasks are remembered per framework.
  std::uint32_t completed_tasks_per_framework_max = 1'000;
  std::uint32_t gone_agents_max = 102'400;  // How many agents that were marked gone are remembered.
  // How many unreachable agents are remembered. It must be at least 1.
  std::uint32_t unreachable_agents_max = 102'400;
  // The maximum number of offers in one ACCEPT or DECLINE call.
  std::uint32_t offers_per_call_max = 100'000;
  // The maximum number of tasks in one ACCEPT or RECONCILE call.
  std::uint32_t tasks_per_call_max = 100'000;
  // The maximum number of unacknowledged operations per framework, and of operations in one call.
  std::uint32_t operations_max = 10'000;
  // The maximum number of weights that one call can set.
  std::uint32_t weights_per_call_max = 1'024;

  // The maximum number of windows in the maintenance schedule.
  std::uint32_t maintenance_windows_max = 10'000;
  // The maximum number of machines in the maintenance schedule or in one call.
  std::uint32_t maintenance_machines_max = 100'000;
  // The maximum length of a machine's hostname or IP address, in bytes.
  std::uint32_t machine_name_size_max = 255;

  // An authorization policy from a module, which must permit a request in addition to the ACLs. It
  // may be null.
  std::shared_ptr<const AuthorizationPolicy> authorization_policy;

  // The maximum total size of the payloads of all tasks and executors on one agent. The agent sends
  // all of them to each new master when it reregisters.
  std::uint64_t described_bytes_per_agent_max = 128U << 20U;

  // While most agents are lost, marking an agent unreachable is delayed by this much, so that a
  // standby master can take over first (see handover.hpp). Set it to the session timeout of the
  // election, or to 0 for a single master.
  Duration handover_grace = {};

  PreemptionOptions preemption = {};

  // The frameworks that run in real time against a simulated cluster, or null if there are none.
  // The object must outlive the master.
  const ExternalFrameworks* externals = nullptr;

  // Whether frameworks may take resources without launching tasks (see allotments.hpp). Use this
  // only in simulations without a master failover.
  bool allotments = false;

  // If true, an agent without a domain is not allowed to register. Such an agent keeps its tasks
  // and keeps retrying.
  bool require_agent_domain = false;

  // The maximum number of executors per agent. An agent that has this many is not offered to
  // frameworks until one of them ends. Command tasks do not count. If this is unset, there is no
  // limit.
  std::optional<std::uint32_t> executors_per_agent_max = {};
};

}  // namespace meseta
