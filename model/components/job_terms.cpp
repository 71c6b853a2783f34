#include "model/components/job_terms.hpp"

#include <algorithm>

#include "engine/allocator/options.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"
#include "model/scenario/priorities.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kOffersPerAgentMax = 100;

// With `max_offer` the master offers one part of an agent in each interval.
std::int64_t offers_per_agent(const Scenario& scenario) {
  const Limits largest = unwrap(parse_max_offer(scenario.policy.max_offer));
  std::int64_t offers = 1;
  largest.for_each([&](const ResourceName& name, Quantity part) {
    for (const AgentClass& agents : scenario.cluster) {
      const Quantity all = unwrap(parse_resources(agents.resources)).total(name);
      if (part.milli > 0) offers = std::max(offers, (all.milli + part.milli - 1) / part.milli);
    }
  });
  return std::min(offers, kOffersPerAgentMax);
}

Duration usual_latency_max(const Distribution& latency) {
  Duration longest = latency.base + latency.spread + latency.center * 4;
  for (const Distribution::Weighted& row : latency.values) longest = std::max(longest, row.value);
  return longest;
}

Limits limits_of_role(const PolicySpec& policy, const std::string& role) {
  Limits limits;
  for (const QuotaConfig& quota : policy.quotas) {
    if (quota.role.view() != role && !is_ancestor(quota.role.view(), role)) continue;
    for (const auto& [name, amount] : quota.limits) {
      limits.set(name, std::min(amount, limits.get(name)));
    }
  }
  return limits;
}

}  // namespace

bool starts_jobs_whole(const FrameworkSpec& framework) {
  return framework.trace && framework.trace->start != TraceLoad::Start::Apart;
}

JobRunner::Terms job_terms(const Scenario& scenario, const FrameworkSpec& framework) {
  const PolicySpec& policy = scenario.policy;
  // Two more intervals, in which other frameworks decline what they were offered first.
  JobRunner::Terms terms{
      .backfill = framework.trace->start == TraceLoad::Start::Easy,
      .gathering = policy.allocation_interval * (offers_per_agent(scenario) + 2) +
                   policy.allocation_batch.value_or(Duration{}) +
                   usual_latency_max(scenario.network.latency) * 4,
      .limits = limits_of_role(policy, framework.role),
      .role = Text(framework.role),
      .on_demand = policy.preemption.enabled && can_preempt(framework)};
  terms.lends =
      std::any_of(policy.quotas.begin(), policy.quotas.end(), [&](const QuotaConfig& quota) {
        return quota.lend &&
               (quota.role == terms.role || is_ancestor(quota.role.view(), framework.role));
      });
  if (framework_count(scenario) == 1) return terms;
  for (const FrameworkSpec& other : scenario.frameworks) {
    if (other.name == framework.name) terms.turn = terms.turns;
    if (starts_jobs_whole(other)) ++terms.turns;
  }
  return terms;
}

}  // namespace meseta
