#include "planning/moves/rolling_update.hpp"

#include <algorithm>
#include <utility>

#include "planning/moves/certainty.hpp"
#include "planning/moves/moves.hpp"
#include "planning/moves/victim_choice.hpp"

namespace meseta::planning {

namespace {

// The progress of one workload's rolling update. New tasks are started one at a time, because that
// needs the least free capacity, whatever surge the workload allows.
struct RollingWorkload {
  std::uint64_t running_min = 0;
  std::vector<std::uint32_t> old;
  std::vector<std::uint32_t> fresh;
  std::size_t placed = 0;

  // Ends old tasks and starts new tasks for as long as possible. Returns true if any task has ended
  // or started.
  bool advance(Arrangement& cluster, KubeScheduler* scheduler, std::uint64_t& victims) {
    const std::pair before(old.size(), placed);
    VictimChoice choice(cluster, 1, scheduler);
    for (;;) {
      for (; !old.empty() && old.size() + placed > running_min; old.pop_back()) {
        if (cluster.agent_of(old.back()) != kNowhere) cluster.evict(old.back());
      }
      if (placed == fresh.size()) break;
      const std::uint32_t shape = cluster.shape_of(fresh[placed]);
      VictimChoice::Victims target{
          scheduler != nullptr ? scheduler->choose(fresh[placed]) : cluster.find(shape), {}};
      if (target.agent == kNowhere) target = choice.make_room(shape);
      if (target.agent == kNowhere) break;
      victims += target.tasks.size();
      cluster.put_admitted(fresh[placed++], target.agent);
    }
    return before != std::pair(old.size(), placed);
  }
};

using RollingWorkloads = std::map<std::uint32_t, RollingWorkload>;

RollingWorkloads restore_old_tasks(ClusterState& state, const AddedWorkloads& added) {
  RollingWorkloads rolling;
  for (const auto& [workload, overlap] : added.overlaps) {
    rolling[workload].running_min = overlap.running_min;
    for (const ClusterState::Task& task : overlap.old) {
      rolling[workload].old.push_back(static_cast<std::uint32_t>(state.tasks.size()));
      state.allocate(state.tasks.emplace_back(task));
    }
  }
  return rolling;
}

RollingUpdate roll_in_turns(Arrangement& cluster, const AddedWorkloads& added,
                            RollingWorkloads rolling, KubeScheduler* scheduler) {
  const ClusterState& state = cluster.state();
  std::vector<std::uint32_t> others;
  const std::uint32_t frameworks = framework_count(state.scenario);
  for (const std::uint32_t task : added.tasks) {
    const auto own = rolling.find(state.tasks[task].framework - frameworks);
    (own == rolling.end() ? others : own->second.fresh).push_back(task);
  }
  RollingUpdate update{
      .victims = place(cluster, others, {.preempt = true, .scheduler = scheduler}).victims,
      .sure = false};
  for (bool progress = true; std::exchange(progress, false);) {
    for (auto& [workload, one] : rolling)
      progress |= one.advance(cluster, scheduler, update.victims);
  }
  // A workload counts as stalled only if it still has old tasks. Otherwise, only this order of
  // placement has failed, and the caller has found a better order.
  for (const auto& [workload, one] : rolling) {
    if (one.old.empty()) continue;
    update.stalled[workload] = count_unfit(cluster, cluster.shape_of(one.fresh[one.placed]));
  }
  return update;
}

}  // namespace

RollingUpdate roll_out(const ClusterState& state, const AddedWorkloads& added) {
  if (added.overlaps.empty()) return {};
  ClusterState both = state;
  const RollingWorkloads rolling = restore_old_tasks(both, added);
  Arrangement cluster(both);
  const bool side_by_side = place(cluster, added.tasks).unplaced == 0;
  cluster.roll_back(0);
  if (!side_by_side) return roll_in_turns(cluster, added, rolling, nullptr);
  // Old tasks can end in any order, so the proof treats them as competing tasks that may be on any
  // agent.
  std::vector<std::uint32_t> all = added.tasks;
  for (auto task = static_cast<std::uint32_t>(state.tasks.size()); task < both.tasks.size();
       ++task) {
    cluster.evict(task);
    all.push_back(task);
  }
  return {.sure = surely_placed(cluster, all)};
}

std::vector<RollingUpdate> roll_out(const ClusterState& state, const AddedWorkloads& added,
                                    const SchedulerSeeds& seeds) {
  if (added.overlaps.empty()) return std::vector<RollingUpdate>(*seeds.count);
  ClusterState both = state;
  const RollingWorkloads rolling = restore_old_tasks(both, added);
  Arrangement cluster(both);
  KubeScheduler scheduler(cluster);
  std::vector<RollingUpdate> updates;
  scheduler.each_seed(
      seeds, [&] { updates.push_back(roll_in_turns(cluster, added, rolling, &scheduler)); });
  return updates;
}

}  // namespace meseta::planning
