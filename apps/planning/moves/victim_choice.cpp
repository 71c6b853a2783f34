#include "planning/moves/victim_choice.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "engine/master/preemption/loan.hpp"
#include "planning/moves/agent_finder.hpp"
#include "planning/moves/kube_scheduler.hpp"

namespace meseta::planning {

std::vector<std::uint32_t> possible_victims(const Arrangement& cluster, std::uint32_t shape,
                                            std::uint32_t agent) {
  const ClusterState& state = cluster.state();
  const ClusterState::Shape& wanted = state.shapes[shape];
  const master::Loan loan(cluster.quota_ledger().quotas(), lender_for(cluster, shape));
  std::vector<std::uint32_t> tasks;
  for (const std::uint32_t task : cluster.tasks_on(agent)) {
    const ClusterState::Shape& other = state.shapes[cluster.shape_of(task)];
    if (other.priority < wanted.priority ||
        (!loan.lender.empty() && loan.is_owed_by(Text(state.tenants[other.tenant].role))))
      tasks.push_back(task);
  }
  return tasks;
}

Priority VictimChoice::priority_of(std::uint32_t task) const {
  return cluster_.state().shapes[cluster_.shape_of(task)].priority;
}

std::uint64_t VictimChoice::age_of(std::uint32_t task) const {
  constexpr Site kTaskAge{"plan.task_age"};
  if (scheduler_ == nullptr || scheduler_->is_of_manifest(task)) return 0;
  return Choices(scheduler_->seed()).choose(kTaskAge, task, 0);
}

// Sorts `tasks` by decreasing priority, and moves the tasks whose eviction would violate a budget
// to the front. Returns the number of those tasks.
std::size_t VictimChoice::protected_first(std::vector<std::uint32_t>& tasks) const {
  std::ranges::sort(tasks, {}, [&](std::uint32_t task) {
    return std::tuple(-priority_of(task), ~age_of(task), task);
  });
  std::map<std::uint32_t, std::int64_t> used;
  auto others = tasks.begin();
  for (auto task = tasks.begin(); task != tasks.end(); ++task) {
    bool breaks = false;
    for (const std::uint32_t budget : cluster_.budgets_of(*task)) {
      breaks = ++used[budget] > cluster_.budget_left(budget) || breaks;
    }
    if (breaks) std::rotate(others++, task, task + 1);
  }
  return static_cast<std::size_t>(others - tasks.begin());
}

std::optional<VictimChoice::Candidate> VictimChoice::candidate(std::uint32_t shape,
                                                               std::uint32_t agent) {
  std::vector<std::uint32_t> lower = possible_victims(cluster_, shape, agent);
  const std::size_t guarded = protected_first(lower);
  const Arrangement::Mark before = cluster_.mark();
  for (const std::uint32_t task : lower) cluster_.evict(task);
  std::optional<Candidate> found;
  if (cluster_.admits(shape, agent)) found = Candidate{{agent, {}}, {0, kPriorityMin, 0, 0, 0}};
  for (std::size_t i = 0; found && i < lower.size(); ++i) {
    const Arrangement::Mark without = cluster_.mark();
    cluster_.put_back(lower[i]);
    if (cluster_.admits(shape, agent)) continue;
    cluster_.roll_back(without);
    found->victims.tasks.push_back(lower[i]);
    auto& [broken, highest, count, sum, oldest] = found->harm;
    broken += i < guarded ? 1 : 0;
    highest = std::max(highest, priority_of(lower[i]));
    oldest = std::max(oldest, age_of(lower[i]));
    ++count;
    sum += priority_of(lower[i]);
  }
  cluster_.roll_back(before);
  // Reject a result without victims. The task then fits only because an overcommitted agent's
  // resources were divided differently among its tasks.
  return found && found->victims.tasks.empty() ? std::nullopt : found;
}

VictimChoice::Victims VictimChoice::make_room(std::uint32_t shape, std::uint32_t only) {
  if (!cluster_.finder().outranks_any(shape)) return {};
  const bool of_pods = cluster_.state().scenario.imported_from == "kubernetes";
  Candidate best;
  master::VictimCost cost;
  std::size_t seen = 0;
  const auto compare = [&](std::uint32_t agent) {
    if (of_pods) {
      std::optional<Candidate> one = candidate(shape, agent);
      if (!one) return false;
      if (seen == 0 || one->harm < best.harm) best = *std::move(one);
    } else if (auto one = master_.find_on_agent(shape, agent, seen == 0 ? nullptr : &cost)) {
      best.victims = {agent, std::move(one->tasks)};
      cost = std::move(one->cost);
    } else if (seen == 0) {
      return false;
    }
    return ++seen >= compared_;
  };
  if (only != kNowhere) {
    compare(only);
  } else {
    cluster_.finder().each_with_victims(shape, position_, compare);
  }
  for (const std::uint32_t task : best.victims.tasks) {
    cluster_.evict(task);
    master_.note_victim(task);
  }
  return std::move(best.victims);
}

}  // namespace meseta::planning
