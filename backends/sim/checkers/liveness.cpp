#include "backends/sim/checkers/liveness.hpp"

#include <algorithm>

#include "engine/agent/options.hpp"
#include "engine/scheduler/driver.hpp"

namespace meseta {

Duration liveness_bound(const Scenario& scenario) {
  const AgentOptions agent;
  const Driver::Options driver;
  const PolicySpec& policy = scenario.policy;
  Duration asked;
  for (const FrameworkSpec& framework : scenario.frameworks) {
    asked = std::max(asked, framework.reconciliation_interval);
  }
  // `limited` is the longest wait for a rate limit of calls, plus the wait for the rate limit of
  // agent removals.
  Duration limited = policy.rate_limits.aggregate_default_interval.value_or(Duration{}) * 10'000;
  for (const RateLimit& limit : policy.rate_limits.limits) {
    if (limit.interval) limited = std::max(limited, *limit.interval * 10'000);
  }
  if (policy.agent_removal_interval) {
    for (const AgentClass& agents : scenario.cluster) {
      limited = limited + *policy.agent_removal_interval * agents.count;
    }
  }
  return minutes(1) + policy.agent_reregister_timeout +
         policy.agent_ping_timeout * policy.max_agent_ping_timeouts +
         std::max(agent.registration_backoff_max, driver.subscription_backoff_max) +
         agent.update_retry_max + asked + driver.reconciliation_backoff_max * 2 + limited;
}

}  // namespace meseta
