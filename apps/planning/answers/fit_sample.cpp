#include "planning/answers/fit_sample.hpp"

#include <algorithm>
#include <functional>
#include <iterator>

#include "planning/moves/copy_counter.hpp"

namespace meseta::planning {

namespace {

// If copies have to be placed one by one, counting them again after the loss of each failure domain
// is expensive. So the domains are recounted from the largest down: at least kRecountedDomainsMin
// of them, and more until kRecountStepsMax steps are used. Each agent and each copy is one step,
// but with preemption a copy is kStepsOfPreemption steps.
constexpr std::size_t kRecountedDomainsMin = 4;
constexpr std::uint64_t kRecountStepsMax = 300'000;
constexpr std::uint64_t kStepsOfPreemption = 5;

void place_fitting_copies(Arrangement& cluster, std::uint32_t shape, FitSample& sample,
                          KubeScheduler* scheduler = nullptr) {
  const ClusterState& state = cluster.state();
  const Copies copies = place_copies(cluster, shape, true, scheduler);
  sample.steps.clear();
  std::vector<std::uint32_t> victims;
  for (const Copies::Step& step : copies.steps) {
    sample.steps.push_back({state.agents[step.agent].name, step.count, {}});
    for (const std::uint32_t task : step.victims) {
      victims.push_back(task);
      sample.steps.back().victims.push_back(state.tasks[task].name);
    }
  }
  if (copies.count < kPlacedCopiesMax) {
    sample.now.tasks = copies.count;
    sample.unfit_reasons = count_unfit(cluster, shape);
  } else {
    sample.cut_short =
        sample.now.tasks == copies.count || state.shapes[shape].needs.resources.empty();
  }
  std::erase_if(victims, [&](std::uint32_t task) { return cluster.agent_of(task) != kNowhere; });
  std::ranges::sort(victims);
  victims.erase(std::unique(victims.begin(), victims.end()), victims.end());
  Moves moves = place(cluster, victims,
                      {.explain = true, .unplaced_max = UINT64_MAX, .scheduler = scheduler});
  moves.all.insert(moves.all.begin(), copies.restarted.begin(), copies.restarted.end());
  for (Move& move : moves.all) move.preempted = true;
  sample.victims = MoveList::of(cluster, moves);
  cluster.roll_back(0);
}

void count_after_losses(Arrangement& cluster, CopyCounter& counter, const FailureDomains& domains,
                        FitSample& sample, KubeScheduler* scheduler = nullptr) {
  const ClusterState& state = cluster.state();
  std::vector<std::pair<std::int64_t, std::size_t>> order;
  for (const FailureDomains::Domain& domain : domains.list) {
    order.emplace_back(0, order.size());
    for (const std::uint32_t agent : domain.agents)
      order.back().first -= state.agents[agent].total.cpus().milli;
  }
  if (!counter.is_additive()) std::sort(order.begin(), order.end());
  sample.losses.assign(order.size(), {});
  std::uint64_t steps = 0;
  for (std::size_t i = 0; i < order.size(); ++i) {
    FitLoss& loss = sample.losses[order[i].second];
    const std::vector<std::uint32_t>& agents = domains.list[order[i].second].agents;
    for (const std::uint32_t agent : agents) loss.lost += cluster.tasks_on(agent).size();
    const MoveOptions options{.preempt = true, .by_hand = true, .scheduler = scheduler};
    const Moves moves = lose(cluster, agents, options);
    loss.unplaced = moves.unplaced;
    loss.moved = moves.all.size() - moves.unplaced;
    loss.counted = counter.is_additive() || (i < kRecountedDomainsMin && loss.unplaced == 0) ||
                   steps < kRecountStepsMax;
    FitCount capacity = loss.counted ? counter.count_fitting(scheduler) : counter.summed();
    if (!loss.counted && capacity.tasks > sample.now.tasks) capacity = sample.now;
    steps += capacity.tasks * (counter.preempts() ? kStepsOfPreemption : 1) + state.agents.size();
    loss.free_copies = capacity.tasks;
    loss.limit = capacity.limit;
    if (scheduler != nullptr && sample.spreads && loss.unplaced > 0) {
      for (const std::uint32_t agent : agents) cluster.remove(agent);
      const std::uint64_t left = place(cluster, unplaced_tasks(moves), options).unplaced;
      loss.held_back = loss.unplaced - std::min(left, loss.unplaced);
    }
    cluster.roll_back(0);
  }
}

std::uint32_t add_wanted_shape(ClusterState& state, const WantedTask& task) {
  ClusterState::Shape wanted{task.needs, task.models, state.tenant_of(task.framework, task.role)};
  if (task.rules) wanted.kind = state.add_kind(*task.rules);
  state.set_priority(wanted, task.framework, task.priority);
  return state.shape_of(wanted);
}

FitSample packed_fit(Arrangement& cluster, CopyCounter& counter, std::uint32_t shape,
                     const FailureDomains& domains) {
  FitSample sample{.now = counter.count_fitting(),
                   .has_rules = cluster.has_rules(),
                   .depends_on_order = counter.depends_on_order()};
  if (sample.has_rules) place_fitting_copies(cluster, shape, sample);
  for (const placement::Rules& rules : cluster.rule_index().layout().kinds) {
    for (const placement::SpreadRule& rule : rules.spread) sample.spreads |= rule.skew_max > 0;
  }
  sample.without_preemption = counter.preempts()
                                  ? CopyCounter(cluster, shape, false).count_fitting().tasks
                                  : sample.now.tasks;
  sample.after_waiting =
      place_waiting(cluster) > 0 ? counter.count_fitting().tasks : sample.now.tasks;
  cluster.roll_back(0);
  count_after_losses(cluster, counter, domains, sample);
  return sample;
}

// Calls `look` once for each seed of kube-scheduler, and returns the samples. With each seed, every
// task is moved once, when its failure domain is lost. If that alone uses up the work budget for
// all seeds, the number of seeds is known in advance, and each seed is slow enough to run in its
// own process.
std::vector<FitSample> sample_seeds(const ClusterState& state, KubeScheduler& scheduler,
                                    SchedulerSeeds seeds, const std::function<FitSample()>& look) {
  std::vector<FitSample> samples;
  if (state.tasks.size() * KubeScheduler::candidates_among(state.agents.size()) >=
      SchedulerSeeds::kWork) {
    seeds.count = seeds.count.value_or(SchedulerSeeds::kCountMin);
    const auto all = in_parallel(*seeds.count, seeds.jobs, [&](std::size_t piece) {
      scheduler.use_seed(seeds.first + piece);
      return packed(look());
    });
    if (all) std::ranges::transform(*all, std::back_inserter(samples), unpacked_as<FitSample>);
  }
  // Run the seeds in this process if the cluster is small, or if no more processes could be
  // started.
  if (samples.empty()) scheduler.each_seed(seeds, [&] { samples.push_back(look()); });
  return samples;
}

}  // namespace

FitSample sample_fit(ClusterState& state, const WantedTask& task, const FailureDomains& domains) {
  const std::uint32_t shape = add_wanted_shape(state, task);
  Arrangement cluster(state);
  CopyCounter counter(cluster, shape, true);
  return packed_fit(cluster, counter, shape, domains);
}

std::vector<FitSample> sample_likely_fit(ClusterState& state, const WantedTask& task,
                                         const FailureDomains& domains,
                                         const SchedulerSeeds& seeds) {
  const std::uint32_t shape = add_wanted_shape(state, task);
  Arrangement cluster(state);
  CopyCounter counter(cluster, shape, true);
  FitSample best = packed_fit(cluster, counter, shape, domains);
  KubeScheduler scheduler(cluster);
  std::vector<FitSample> samples = sample_seeds(state, scheduler, seeds, [&] {
    FitSample sample = best;
    if (best.depends_on_order && !best.cut_short) {
      place_fitting_copies(cluster, shape, sample, &scheduler);
      for (std::uint64_t* const part : {&sample.without_preemption, &sample.after_waiting})
        *part = *part == best.now.tasks ? sample.now.tasks : std::min(*part, sample.now.tasks);
    }
    count_after_losses(cluster, counter, domains, sample, &scheduler);
    return sample;
  });
  samples.push_back(std::move(best));
  return samples;
}

}  // namespace meseta::planning
