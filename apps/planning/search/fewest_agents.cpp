#include "planning/search/fewest_agents.hpp"

#include <algorithm>
#include <array>
#include <map>

#include "engine/resources/text_form.hpp"
#include "model/components/trace_jobs.hpp"
#include "model/components/unwrap.hpp"
#include "model/components/workloads.hpp"
#include "model/workload/batch.hpp"
#include "planning/search/candidates.hpp"
#include "planning/search/purchase.hpp"

namespace meseta::planning {

namespace {

constexpr std::int64_t kFewestBoundSteps = 100'000'000;
constexpr std::uint32_t kFewestEffortPercent = 2;
// The extra time that a task may wait, to allow for the startup of its framework and for message
// delays.
constexpr Duration kWaitSlack = seconds(2);
constexpr Duration kNeverEnds = days(36'500);

// Returns a lower bound for the number of agents that the tasks of `state` need, if `tolerated`
// tasks may stay unplaced. Tasks that no agent can run are ignored.
std::uint64_t bound_of_agents(const ClusterState& state, std::uint64_t tolerated,
                              std::uint32_t copies) {
  Arrangement cluster(state);
  const EligibleAgents reach(cluster);
  for (std::uint32_t task = 0; task < state.tasks.size(); ++task) {
    if (cluster.agent_of(task) != kNowhere && !cluster.rules_of(task).every_agent)
      cluster.evict(task);
  }
  Candidates::Options choice{.fixed = Selection(state.agents.size()),
                             .prices = std::vector<std::int64_t>(state.scenario.cluster.size(), 1),
                             .unplaced_max = tolerated};
  for (std::uint32_t agent = 0; agent < state.agents.size(); ++agent)
    choice.optional.push_back(agent);
  Covering covering = Candidates(cluster, reach, DomainLossCheck(state, {}), choice).covering;
  for (std::uint32_t& most : covering.range.most) most *= copies;
  Effort effort{kFewestBoundSteps};
  return static_cast<std::uint64_t>(std::clamp<Int128>(MixQueue(covering, effort).bound(), 1,
                                                       covering.price_of(covering.range.most) + 1));
}

// MandatoryRuns collects the period during which each task must be running, unless the task counts
// as pending.
class MandatoryRuns {
 public:
  MandatoryRuns(ClusterState& state, Duration wait)
      : state_(state),
        wait_(wait + kWaitSlack),
        end_(state.scenario.duration.value_or(kNeverEnds)) {
    // Consider only the time before the first fault, because a task that is lost may have to wait
    // again.
    for (const FaultSpec& fault : state.scenario.faults) end_ = std::min(end_, fault.at);
    state.tenant_of(nullptr, "*");
  }

  void add(const FrameworkSpec& spec, std::uint32_t framework, const Choices& choices) {
    if (spec.service && !spec.service->lifetime) {
      add(shape_of(spec.service->task), spec.service->instances, spec.service->start, kNeverEnds);
    } else if (const auto& load = spec.batch) {
      const std::uint32_t shape = shape_of(load->task);
      const Batch batch({.duration = load->duration}, choices, framework);
      ArrivalTimes times(load->arrivals, load->tasks, choices, framework);
      for (std::uint32_t task = 0; !times.done() && times.peek() < end_; times.pop(), ++task) {
        add(shape, 1, load->start + times.peek(), batch.script(task, 0).runs);
      }
    } else if (spec.trace) {
      const TraceJobs jobs = trace_jobs(state_.scenario, *spec.trace, choices);
      for (const std::uint32_t index : jobs.which) {
        const TraceJob& job = jobs.jobs[index];
        if (!job.after.empty() || (job.deadline && *job.deadline <= job.submit + kWaitSlack))
          continue;
        Resources needs(Resource::of(KnownName::Cpus, {job.cpus_milli}));
        needs.add(Resource::of(KnownName::Mem, Quantity::whole(job.mem_mib)));
        add(shape_of(needs, job.cards, job.card_milli, job.models), job.tasks, job.submit,
            std::min(job.duration.value_or(kNeverEnds), job.estimate.value_or(kNeverEnds)));
      }
    }
  }

  // Replaces the tasks of the state with the tasks that must be running when the demand for the
  // resource `name` is highest.
  void load_peak_tasks(KnownName name) {
    std::vector<std::pair<Duration, Int128>> changes;
    for (const Run& run : runs_) {
      const Int128 amount =
          Int128{run.tasks} * state_.shapes[run.shape].needs.resources.total(name).milli;
      if (amount > 0) changes.insert(changes.end(), {{run.from, amount}, {run.until, -amount}});
    }
    std::ranges::sort(changes);
    std::pair<Int128, Duration> peak;
    Int128 sum = 0;
    for (const auto& [at, change] : changes) {
      sum += change;
      if (sum > peak.first) peak = {sum, at};
    }
    state_.tasks.clear();
    for (const Run& run : runs_) {
      if (run.from <= peak.second && peak.second < run.until)
        state_.tasks.insert(state_.tasks.end(), run.tasks, {.shape = run.shape});
    }
  }

 private:
  struct Run {
    std::uint32_t shape;
    std::uint32_t tasks;
    Duration from;
    Duration until;
  };

  std::uint32_t shape_of(Resources needs, std::uint32_t cards, std::uint32_t card_milli,
                         std::vector<std::string> models) {
    needs.add(Resource::of(KnownName::Gpus, {std::int64_t{cards} * card_milli}));
    if (cards == 0) models.clear();
    return state_.shape_of({.needs = {.resources = std::move(needs), .cards = cards},
                            .models = std::move(models),
                            .kind = anywhere_});
  }
  std::uint32_t shape_of(const TaskShape& task) {
    return shape_of(unwrap(parse_resources(task.resources)), task.cards, task.card_milli,
                    task.gpu_models);
  }
  void add(std::uint32_t shape, std::uint32_t tasks, Duration submit, Duration runs) {
    const Run run{shape, tasks, submit + wait_, std::min(end_, submit + runs)};
    if (run.from < run.until) runs_.push_back(run);
  }

  ClusterState& state_;
  Duration wait_;
  Duration end_;
  std::uint32_t anywhere_ = state_.add_kind({.tolerations = {placement::Toleration{}}});
  std::vector<Run> runs_;
};

}  // namespace

FewestAgents fewest_recorded(const ClusterState& state, const Compaction& drawn) {
  FewestAgents fewest{bound_of_agents(state, drawn.allowed, 1), drawn.agents};
  if (fewest.bound >= drawn.agents || drawn.pending > 0) return fewest;
  Purchase::Options options{.kept = Selection(state.agents.size()),
                            .effort_percent = kFewestEffortPercent};
  for (const AgentClass& agents : state.scenario.cluster) {
    options.choice.prices.push_back(1);
    options.choice.range.least.push_back(0);
    options.choice.range.most.push_back(agents.count);
  }
  fewest.enough = static_cast<std::uint64_t>(
      std::clamp<Int128>(Purchase::of(state, options).price, 1, drawn.agents));
  return fewest;
}

FewestAgents fewest_simulated(const Scenario& scenario, std::uint64_t seed,
                              const CompactionRules& rules, const Compaction& drawn) {
  const auto lends = [](const AgentClass& agents) {
    return !agent_info(agents).resources.revocable().empty();
  };
  if (scenario.policy.preemption.enabled || std::ranges::any_of(scenario.cluster, lends) ||
      std::ranges::any_of(scenario.rules, &placement::Rules::every_agent))
    return {};
  ClusterState state(scenario);
  MandatoryRuns runs(state, rules.wait);
  std::uint32_t framework = 0;
  for (const FrameworkSpec& spec : scenario.frameworks) {
    for (std::uint32_t i = 0; i < spec.count; ++i, ++framework) {
      if (spec.policy.empty()) runs.add(spec, framework, Choices(seed));
    }
  }
  FewestAgents fewest;
  for (const KnownName name : {KnownName::Cpus, KnownName::Mem, KnownName::Gpus}) {
    runs.load_peak_tasks(name);
    fewest.bound = std::max(
        fewest.bound, bound_of_agents(state, drawn.allowed + drawn.hopeless, rules.copies_max));
  }
  return fewest;
}

}  // namespace meseta::planning
