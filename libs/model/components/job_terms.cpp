#include "model/components/job_terms.hpp"

#include <algorithm>
#include <string_view>
#include <tuple>
#include <utility>

#include "engine/allocator/options.hpp"
#include "engine/event/messages.hpp"
#include "engine/resources/role.hpp"
#include "engine/resources/text_form.hpp"
#include "model/components/mean_latency.hpp"
#include "model/components/scenario_rule_index.hpp"
#include "model/components/unwrap.hpp"
#include "model/scenario/priorities.hpp"
#include "modules/loader/modules.hpp"

namespace meseta {

namespace {

constexpr std::int64_t kOffersPerAgentMax = 100;

// Returns the number of offers that are needed to cover a whole agent, up to kOffersPerAgentMax.
// With `max_offer`, the master offers only one part of an agent in each allocation interval.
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

Limits limits_of_framework(const PolicySpec& policy, const FrameworkSpec& framework) {
  const std::string& role = framework.role;
  Limits limits;
  for (const TeamSettings& team : policy.teams) {
    if (!team.has_framework(framework.principal, "")) continue;
    for (const auto& [name, amount] : team.limits) limits.set(name, amount);
  }
  for (const QuotaConfig& quota : policy.quotas) {
    if (quota.role.view() != role && !is_ancestor(quota.role.view(), role)) continue;
    for (const auto& [name, amount] : quota.limits) {
      limits.set(name, std::min(amount, limits.get(name)));
    }
  }
  return limits;
}

// Returns true if the policy lets the master refuse a task that fits, withhold free resources, or
// rescind an offer.
bool master_may_intervene(const PolicySpec& policy) {
  const auto guarantees = [](const QuotaConfig& quota) { return !quota.guarantees.empty(); };
  return std::ranges::any_of(policy.quotas, guarantees) || !policy.max_offer.empty() ||
         policy.offer_timeout || !policy.allocation_batch || policy.preemption.enabled ||
         policy.acls != Acls{} || process_modules().authorizer();
}

// Returns true if JobMode::Blocks can run all jobs of the trace. That mode tracks only CPUs,
// memory, disk and GPU cards, and cannot pin a job to an agent.
bool fits_blocks(const TraceSpec& trace) {
  return std::ranges::all_of(trace.jobs, [](const TraceJob& job) {
    return (job.cpus_milli > 0 || job.mem_mib > 0) && job.resources.empty() && job.agent.empty();
  });
}

bool leaves_agent_spare(const Limits& limits, const AgentClass& agents, const TraceJob& job) {
  const Need need{.cpus = job.cpus_milli,
                  .mem = Quantity::whole(job.mem_mib).milli,
                  .disk = Quantity::whole(job.disk_mib).milli};
  const NodeCapacity allowed{.cpus = limits.get(KnownName::Cpus).milli,
                             .mem = limits.get(KnownName::Mem).milli,
                             .disk = limits.get(KnownName::Disk).milli};
  const std::uint64_t each =
      NodeCapacity::of(unwrap(parse_resources(agents.resources))).copies(need, UINT32_MAX);
  return allowed.copies(need, UINT32_MAX) + each <= each * agents.count;
}

// Returns true if the framework's resource limit, if it has one, is compatible with
// JobMode::Blocks. Under a limit, the master chooses which agents and shapes to offer, and this
// choice must not affect the result. So all tasks and all agents must be identical, one agent must
// remain spare, and there must be no faults.
bool fits_limit(const Scenario& scenario, const FrameworkSpec& framework) {
  const Limits limits = limits_of_framework(scenario.policy, framework);
  const std::vector<TraceJob>& jobs = scenario.traces[framework.trace->trace].jobs;
  if (limits.empty() || jobs.empty()) return true;
  const auto shape = [](const TraceJob& job) {
    return std::tie(job.cpus_milli, job.mem_mib, job.disk_mib, job.card_milli, job.models,
                    job.priority);
  };
  const auto is_alike = [&](const TraceJob& job) {
    return job.cards == 0 && shape(job) == shape(jobs.front());
  };
  return scenario.faults.empty() && scenario.cluster.size() == 1 &&
         std::ranges::all_of(jobs, is_alike) &&
         leaves_agent_spare(limits, scenario.cluster.front(), jobs.front());
}

bool is_alone(const Scenario& scenario, const FrameworkSpec& framework) {
  return framework_count(scenario) == 1 && !master_may_intervene(scenario.policy) &&
         scenario.network.clock_drift_ppm_max == 0 && framework.trace->durations.empty() &&
         !has_rules(scenario) && std::ranges::all_of(scenario.traces, fits_blocks) &&
         fits_limit(scenario, framework);
}

CostSpec::OfMaster master_cost_of(const Scenario& scenario, std::string_view type) {
  const std::vector<CostSpec::OfMaster>& costs = scenario.costs.master;
  const auto found = std::find_if(costs.begin(), costs.end(),
                                  [&](const CostSpec::OfMaster& one) { return one.type == type; });
  return found == costs.end() ? CostSpec::OfMaster{} : *found;
}

JobRunner::Terms::Delays delays_of_whole_jobs(const Scenario& scenario, bool alone) {
  // The start and kill times of the simulated launcher.
  constexpr Duration kMeanStart = milliseconds(3);
  constexpr Duration kKillMin = milliseconds(1);
  constexpr Duration kKillMax = milliseconds(20);
  const Duration batch = scenario.policy.allocation_batch.value_or(Duration{});
  const Duration hops = mean_latency(scenario.network.latency) * 2;
  // A master processes all launches of a job before the job's status updates. Each task sends two
  // updates, STARTING and RUNNING. On average, a task waits for half of all these updates and of
  // the acknowledgements between them.
  const auto base = [&](std::string_view type) { return master_cost_of(scenario, type).base; };
  const Duration updates = base(Update::kName) + base(UpdateForward::kName) + base(Ack::kName) / 2;
  const CostSpec::OfMaster accept = master_cost_of(scenario, Accept::kName);
  // With allotments, the real messages already take the two network hops of the launch and the two
  // hops of the last update, so the delays omit those hops. The delay of an end is 1 ns instead of
  // 0, so that the JobHost sees the end first.
  constexpr Duration kAtOnce{1};
  return {.start = alone ? hops + kMeanStart : kMeanStart,
          .known = hops,
          .ended = alone ? hops + batch : kAtOnce,
          .killed = hops + kKillMin,
          .dead = alone ? hops : kAtOnce,
          .dying = kKillMax - kKillMin,
          .batch = batch,
          .per_task = alone ? updates + accept.per_item + base(RunTask::kName) : updates,
          .per_agent = alone ? accept.base : Duration{}};
}

}  // namespace

bool starts_jobs_whole(const FrameworkSpec& framework) {
  return framework.trace && framework.trace->start != TraceLoad::Start::Apart;
}

JobMode job_mode_of(const Scenario& scenario, const FrameworkSpec& framework) {
  if (scenario.detail != Scenario::Detail::Placement || !starts_jobs_whole(framework)) {
    return JobMode::Tasks;
  }
  if (is_alone(scenario, framework)) return JobMode::Blocks;
  return scenario.allotments ? JobMode::Allotments : JobMode::Tasks;
}

JobRunner::Terms job_terms(const Scenario& scenario, const FrameworkSpec& framework) {
  const PolicySpec& policy = scenario.policy;
  // `gathering` includes two extra allocation intervals, in which other frameworks can decline the
  // resources that were offered to them first.
  JobRunner::Terms options{
      .backfill = framework.trace->start == TraceLoad::Start::Easy,
      .gathering = policy.allocation_interval * (offers_per_agent(scenario) + 2) +
                   policy.allocation_batch.value_or(Duration{}) +
                   usual_latency_max(scenario.network.latency) * 4,
      .limits = limits_of_framework(policy, framework),
      .role = Text(framework.role),
      .on_demand = policy.preemption.enabled && can_preempt(framework)};
  options.lends =
      std::any_of(policy.quotas.begin(), policy.quotas.end(), [&](const QuotaConfig& quota) {
        return quota.lend &&
               (quota.role == options.role || is_ancestor(quota.role.view(), framework.role));
      });
  if (const JobMode way = job_mode_of(scenario, framework); way != JobMode::Tasks) {
    options.alone = way == JobMode::Blocks;
    options.whole = delays_of_whole_jobs(scenario, options.alone);
    options.loses_agents = !scenario.faults.empty();
  }
  if (scenario.slurm) options.slurm = &*scenario.slurm;
  if (framework_count(scenario) == 1) return options;
  for (const FrameworkSpec& other : scenario.frameworks) {
    if (other.name == framework.name) options.turn = options.turns;
    if (starts_jobs_whole(other)) ++options.turns;
  }
  return options;
}

}  // namespace meseta
