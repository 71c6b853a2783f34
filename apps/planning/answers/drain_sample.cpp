#include "planning/answers/drain_sample.hpp"

#include <algorithm>

#include "planning/answers/concerned_tasks.hpp"
#include "planning/moves/certainty.hpp"

namespace meseta::planning {

namespace {

Quantities amounts_held(const Arrangement& cluster, std::uint32_t task) {
  return cluster.state().shapes[cluster.held_shape_of(task)].needs.resources.scalars();
}

// Returns, for each agent, the utilization of its most used resource, in thousandths.
std::vector<std::uint32_t> fullness_of_agents(const Arrangement& cluster) {
  const ClusterState& state = cluster.state();
  std::vector<std::uint32_t> parts;
  for (std::uint32_t agent = 0; agent < state.agents.size(); ++agent) {
    DrainUse use{.total = state.agents[agent].total.scalars()};
    for (const std::uint32_t task : cluster.tasks_on(agent))
      use.used += amounts_held(cluster, task);
    double most = 0;
    for (const KnownName name : kDrainedNames) most = std::max(most, use.share(name));
    parts.push_back(static_cast<std::uint32_t>(1000 * std::min(most, 1.0)));
  }
  return parts;
}

class DrainSampler {
 public:
  DrainSampler(Arrangement& cluster, const std::vector<bool>& removed, bool pictured)
      : cluster_(cluster), state_(cluster.state()), removed_(removed), concerned_(state_) {
    for (std::uint32_t i = 0; i < removed.size(); ++i) {
      if (removed[i]) agents_.push_back(i);
      if (!state_.agents[i].up) continue;
      start_.before.total += state_.agents[i].total.scalars();
      if (!removed[i]) start_.after.total += state_.agents[i].total.scalars();
    }
    for (const ClusterState::Task& task : state_.tasks) {
      const Quantities held = task.held.scalars();
      start_.before.used += held;
      if (is_kept(task.agent)) start_.after.used += held;
    }
    if (pictured) start_.full_before = fullness_of_agents(cluster);
  }

  // Drains the agents and returns the outcome. `scheduler` places the tasks, or the best packing is
  // used if it is null. All changes to the cluster are rolled back afterwards.
  DrainSample sample_with(KubeScheduler* scheduler) {
    DrainSample sample = start_;
    const Moves moves = drain_with(scheduler);
    concerned_.add(moves.all);
    if (!sample.full_before.empty()) sample.full_after = fullness_of_agents(cluster_);
    sample.moves = MoveList::of(cluster_, moves);
    sample.unplaced = moves.unplaced;
    sample.ended = moves.ended;
    for (const Move& move : moves.all) {
      const ClusterState::Task& task = state_.tasks[move.task];
      if (is_kept(move.from)) sample.after.used -= task.held.scalars();
      if (is_kept(move.to)) sample.after.used += amounts_held(cluster_, move.task);
      if (move.evicted_before == kNowhere) ++sample.held;
      if (!move.preempted && !cluster_.rules_of(move.task).replaced) ++sample.by_hand;
      if (!cluster_.has_rules() || move.preempted || task.agent == kNowhere) continue;
      if (!cluster_.violation(task.shape, task.agent)) ++sample.can_return;
    }
    cluster_.roll_back(0);
    return sample;
  }

  // Drains the agents using the best packing, and also checks whether the drain succeeds whatever a
  // scheduler chooses. All changes to the cluster are rolled back afterwards.
  DrainSample packed() {
    DrainSample sample = sample_with(nullptr);
    if (sample.unplaced > 0) return sample;
    sample.sure = sample.moves.victims == 0 && surely_drained(cluster_, agents_);
    if (!sample.sure && place_waiting(cluster_) > 0)
      sample.unplaced_after_waiting = drain_with(nullptr).unplaced;
    cluster_.roll_back(0);
    return sample;
  }

  [[nodiscard]] const ConcernedTasks& concerned() const { return concerned_; }

 private:
  [[nodiscard]] bool is_kept(std::uint32_t agent) const {
    return agent != kNowhere && !removed_[agent];
  }

  Moves drain_with(KubeScheduler* scheduler) {
    return drain(cluster_, agents_,
                 {.preempt = true, .explain = true, .by_hand = true, .scheduler = scheduler});
  }

  Arrangement& cluster_;
  const ClusterState& state_;
  const std::vector<bool>& removed_;
  std::vector<std::uint32_t> agents_;
  DrainSample start_;
  ConcernedTasks concerned_;
};

}  // namespace

DrainSample sample_drain(const ClusterState& state, const std::vector<bool>& removed,
                         bool pictured) {
  Arrangement cluster(state);
  return DrainSampler(cluster, removed, pictured).packed();
}

LikelyDrain LikelyDrain::of(const ClusterState& state, const std::vector<bool>& removed,
                            bool pictured, SchedulerSeeds seeds) {
  Arrangement cluster(state);
  DrainSampler sampler(cluster, removed, pictured);
  const DrainSample best = sampler.packed();
  LikelyDrain likely{.best_unplaced = best.unplaced};
  // The drain is proven to succeed, so one seed is enough. It is only needed to list the moves.
  if (best.sure) seeds.count = 1;
  KubeScheduler scheduler(cluster);
  scheduler.each_seed(seeds, [&] {
    DrainSample& sample = likely.samples.emplace_back(sampler.sample_with(&scheduler));
    sample.sure = best.sure && sample.unplaced == 0;
    sample.unplaced_after_waiting = best.unplaced_after_waiting;
    likely.best_unplaced = std::min(likely.best_unplaced, sample.unplaced);
  });
  likely.losses = sampler.concerned().losses(!best.moves.all.empty());
  if (best.sure && best.by_hand == 0)
    drop_losses(likely.losses, ImportLoss::ErrorDirection::Pessimistic);
  return likely;
}

}  // namespace meseta::planning
