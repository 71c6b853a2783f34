#include "planning/moves/master_victims.hpp"

#include <algorithm>

#include "engine/master/preemption/loan.hpp"

namespace meseta::planning {

namespace {

// The number of search steps that may be spent on improving the greedy choice on one agent.
constexpr std::uint32_t kVictimSteps = 256;

}  // namespace

Text lender_for(const Arrangement& cluster, std::uint32_t shape) {
  const ClusterState::Shape& wanted = cluster.state().shapes[shape];
  const ClusterState::Tenant& tenant = cluster.state().tenants[wanted.tenant];
  if (!wanted.preempts || tenant.guaranteed.empty()) return {};
  return master::lender_for(cluster.quota_ledger().quotas(), Text(tenant.role),
                            wanted.needs.resources.ordinary());
}

const std::string& MasterVictims::role_of(std::uint32_t shape) const {
  return state_.tenants[state_.shapes[shape].tenant].role;
}

void MasterVictims::note_victim(std::uint32_t task) {
  if (task >= state_.tasks.size() || state_.tasks[task].group == kNowhere) return;
  std::vector<std::uint32_t>& away = victims_[state_.tasks[task].group];
  std::erase_if(
      away, [&](std::uint32_t one) { return one == task || cluster_.agent_of(one) != kNowhere; });
  away.push_back(task);
}

bool MasterVictims::passes(std::span<const std::uint32_t> candidates) const {
  const Arrangement::Mark before = cluster_.mark();
  for (const std::uint32_t candidate : candidates) cluster_.evict(tasks_[candidate]);
  const bool admits = cluster_.admits(shape_, agent_);
  cluster_.roll_back(before);
  return admits;
}

void MasterVictims::charge_allowance(const std::string& allowance, std::int64_t all,
                                     std::int64_t amount) {
  const auto [known, added] =
      allowances_.try_emplace(allowance, static_cast<std::uint32_t>(allowances_.size()));
  if (added) problem_.allowances.push_back(std::max<std::int64_t>(all, 0));
  problem_.takes.push_back({known->second, amount});
}

void MasterVictims::add_candidate(std::uint32_t task, const Quantities& lacking) {
  const ClusterState::Shape& shape = state_.shapes[cluster_.held_shape_of(task)];
  const Quantities held = shape.needs.resources.scalars();
  master::VictimProblem::Candidate candidate{.level = {.priority = shape.priority},
                                             .lost_work = kNowhere - task,
                                             .effect = problem_.next_effect()};
  lacking.for_each(
      [&](const ResourceName& name, Quantity) { problem_.gives.push_back(held.get(name).milli); });
  if (const ClusterState::Tenant& tenant = state_.tenants[shape.tenant];
      !tenant.guaranteed.empty()) {
    const Quotas& quotas = cluster_.quota_ledger().quotas();
    quotas.for_each_over(Text(tenant.role), [&](const Text& above, const Quota& quota) {
      if (master::lies_within(Text(role_of(shape_)), above)) return;
      quota.guarantee.for_each([&](const ResourceName& name, Quantity least) {
        charge_allowance(above.str() + ' ' + std::string(name.view()),
                         (quotas.consumed(above).get(name) - least).milli, held.get(name).milli);
      });
    });
  }
  if (task < state_.tasks.size() && state_.tasks[task].group != kNowhere) {
    const std::uint32_t group = state_.tasks[task].group;
    const auto away = std::ranges::count(victims_[group], kNowhere,
                                         [&](std::uint32_t one) { return cluster_.agent_of(one); });
    charge_allowance(std::to_string(group), state_.away_max[group] - away, 1);
  } else if (const std::uint32_t budget = cluster_.at_least_budget(task); budget != kNowhere) {
    charge_allowance("at_least " + std::to_string(budget),
                     cluster_.budget_left(budget) - cluster_.budgets()[budget].surge, 1);
  }
  candidate.effect.takes_end = static_cast<std::uint32_t>(problem_.takes.size());
  problem_.candidates.push_back(std::move(candidate));
  tasks_.push_back(task);
}

void MasterVictims::build_problem(const Quantities& lacking) {
  problem_ = {};
  tasks_.clear();
  allowances_.clear();
  lacking.for_each(
      [&](const ResourceName&, Quantity amount) { problem_.needs.push_back(amount.milli); });
  const master::Loan loan(cluster_.quota_ledger().quotas(), lender_for(cluster_, shape_));
  const bool calls_loan = !lacking.min(loan.lent).empty();
  for (const std::uint32_t task : cluster_.tasks_on(agent_)) {
    const std::uint32_t shape = cluster_.shape_of(task);
    const bool borrows = calls_loan && loan.is_owed_by(Text(role_of(shape))) &&
                         !state_.shapes[shape].needs.resources.scalars().min(loan.lent).empty();
    if (borrows || state_.shapes[shape].priority < state_.shapes[shape_].priority)
      add_candidate(task, lacking);
  }
}

std::optional<MasterVictims::Found> MasterVictims::find_on_agent(
    std::uint32_t shape, std::uint32_t agent, const master::VictimCost* to_beat) {
  if (!cluster_.is_open(agent)) return std::nullopt;
  shape_ = shape;
  agent_ = agent;
  build_problem(state_.shapes[shape].needs.resources.scalars() -
                cluster_.usable(agent, role_of(shape)).scalars());
  if (tasks_.empty()) return std::nullopt;
  // Comparing resource sums is usually enough. If a rule, a quota or the layout of GPUs rejects
  // that result, search again and test each set of victims.
  std::uint32_t steps = kVictimSteps;
  auto victims = choice_.choose(problem_, to_beat, steps);
  if (victims && !passes(victims->candidates)) {
    steps = kVictimSteps;
    problem_.test = this;
    victims = choice_.choose(problem_, to_beat, steps);
  }
  if (!victims || victims->candidates.empty()) return std::nullopt;
  Found found{.cost = std::move(victims->cost)};
  for (const std::uint32_t candidate : victims->candidates)
    found.tasks.push_back(tasks_[candidate]);
  return found;
}

}  // namespace meseta::planning
