#include "model/components/job_terms.hpp"

#include <algorithm>
#include <tuple>

#include "engine/allocator/options.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_cursor.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/scenario_board.hpp"
#include "model/components/unwrap.hpp"
#include "model/scenario/priorities.hpp"
#include "modules/loader/modules.hpp"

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

// What could make the master refuse a task that fits, or take back the offer of a living agent.
std::optional<std::string> policy_for_master(const PolicySpec& policy) {
  for (const QuotaConfig& quota : policy.quotas) {
    if (!quota.guarantees.empty()) return "a guarantee in policy.quotas";
  }
  if (!policy.max_offer.empty()) return "policy.max_offer";
  if (policy.offer_timeout) return "policy.offer_timeout";
  if (!policy.allocation_batch) return "policy.offers_on_release: false";
  if (policy.preemption.enabled) return "policy.preemption";
  if (policy.acls != Acls{}) return "policy.acls";
  if (process_modules().authorizer()) return "an authorizer module";
  return std::nullopt;
}

std::optional<std::string> job_for_master(const Scenario& scenario) {
  for (const TraceSpec& trace : scenario.traces) {
    for (const TraceJob& job : trace.jobs) {
      const char* has = nullptr;
      if (job.cpus_milli == 0 && job.mem_mib == 0) has = "needs neither CPUs nor memory";
      if (!job.resources.empty()) has = "needs other resources";
      if (!job.agent.empty()) has = "names its agent";
      if (has != nullptr) return "job " + meseta::quoted(job.name) + " " + has;
    }
  }
  return std::nullopt;
}

bool leaves_agent_spare(const Limits& limits, const AgentClass& agents, const TraceJob& job) {
  const Need need{.cpus = job.cpus_milli,
                  .mem = Quantity::whole(job.mem_mib).milli,
                  .disk = Quantity::whole(job.disk_mib).milli};
  const Room allowed{.cpus = limits.get(KnownName::Cpus).milli,
                     .mem = limits.get(KnownName::Mem).milli,
                     .disk = limits.get(KnownName::Disk).milli};
  const std::uint64_t each =
      Room::of(unwrap(parse_resources(agents.resources))).copies(need, UINT32_MAX);
  return allowed.copies(need, UINT32_MAX) + each <= each * agents.count;
}

// Under a limit the master chooses the agents and shapes that it offers, so they must not matter.
std::optional<std::string> limit_for_master(const Scenario& scenario,
                                            const FrameworkSpec& framework) {
  const Limits limits = limits_of_role(scenario.policy, framework.role);
  const std::vector<TraceJob>& jobs = scenario.traces[framework.trace->trace].jobs;
  if (limits.empty() || jobs.empty()) return std::nullopt;
  if (!scenario.faults.empty()) return "and faults";
  if (scenario.cluster.size() != 1) return "and several classes of agents";
  const auto shape = [](const TraceJob& job) {
    return std::tie(job.cpus_milli, job.mem_mib, job.disk_mib, job.card_milli, job.models,
                    job.priority);
  };
  for (const TraceJob& job : jobs) {
    if (job.cards > 0) return "and jobs with GPUs";
    if (shape(job) != shape(jobs.front())) return "and tasks that are not all alike";
  }
  if (leaves_agent_spare(limits, scenario.cluster.front(), jobs.front())) return std::nullopt;
  return "that leaves no agent spare";
}

Duration mean_latency(const Distribution& latency) {
  constexpr Site kMean{"jobs.latency"};
  constexpr std::int64_t kDraws = 256;
  Duration sum;
  for (std::uint64_t i = 0; i < kDraws; ++i) sum = sum + draw(latency, Choices(0), kMean, 0, i);
  return sum / kDraws;
}

JobRunner::Terms::Delays delays_without_master(const Scenario& scenario) {
  // Of the simulated launcher.
  constexpr Duration kMeanStart = milliseconds(3);
  constexpr Duration kKillMin = milliseconds(1);
  constexpr Duration kKillMax = milliseconds(20);
  const Duration batch = scenario.policy.allocation_batch.value_or(Duration{});
  const Duration hops = mean_latency(scenario.network.latency) * 2;
  return {.start = hops + kMeanStart,
          .known = hops,
          .offered = hops + batch,
          .killed = hops + kKillMin,
          .dying = kKillMax - kKillMin,
          .batch = batch};
}

}  // namespace

bool starts_jobs_whole(const FrameworkSpec& framework) {
  return framework.trace && framework.trace->start != TraceLoad::Start::Apart;
}

std::optional<std::string> jobs_need_master(const Scenario& scenario) {
  const std::vector<FrameworkSpec>& all = scenario.frameworks;
  const auto whole = std::find_if(all.begin(), all.end(), [](const FrameworkSpec& framework) {
    return framework.count > 0 && starts_jobs_whole(framework);
  });
  if (whole == all.end()) return std::nullopt;
  if (framework_count(scenario) > 1) return "the scenario has more than one framework";
  if (const auto part = policy_for_master(scenario.policy)) return "the scenario has " + *part;
  if (scenario.network.clock_drift_ppm_max != 0) return "the scenario has drifting clocks";
  if (has_rules(scenario)) return "the scenario has placement rules";
  if (!whole->trace->durations.empty()) return "the jobs are stages";
  if (auto job = job_for_master(scenario)) return job;
  const auto limit = limit_for_master(scenario, *whole);
  return limit ? std::optional("the scenario has a quota limit " + *limit) : std::nullopt;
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
  if (framework_count(scenario) == 1) {
    if (scenario.detail == Scenario::Detail::Placement && !jobs_need_master(scenario)) {
      terms.alone = delays_without_master(scenario);
      terms.loses_agents = !scenario.faults.empty();
    }
    return terms;
  }
  for (const FrameworkSpec& other : scenario.frameworks) {
    if (other.name == framework.name) terms.turn = terms.turns;
    if (starts_jobs_whole(other)) ++terms.turns;
  }
  return terms;
}

}  // namespace meseta
