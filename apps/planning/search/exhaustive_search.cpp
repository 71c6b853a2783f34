#include "planning/search/exhaustive_search.hpp"

#include <algorithm>
#include <tuple>

#include "engine/base/choices.hpp"
#include "planning/search/tight_packing.hpp"

namespace meseta::planning {

namespace {

constexpr Site kTriedMove{"plan.tried_move"};
constexpr Site kTriedStage{"plan.tried_stage"};

}  // namespace

bool depends_on_other_agents(const placement::Rules& rules) {
  return !rules.spread.empty() || !rules.affinity.empty() ||
         std::ranges::any_of(rules.anti_affinity, [](const placement::Neighbours& others) {
           return others.per != "hostname" && others.per != "kubernetes.io/hostname";
         });
}

ExhaustiveSearch::ExhaustiveSearch(Arrangement& cluster, const std::vector<bool>& marked,
                                   Proof& proof)
    : cluster_(cluster), marked_(marked), proof_(proof) {
  proof_.effort.spend(cluster.state().agents.size() / 8);
  for (std::uint32_t agent = 0; agent < cluster.state().agents.size(); ++agent) {
    if (!cluster.is_open(agent)) continue;
    open_.push_back(agent);
    // If an agent has reservations, Arrangement chooses which of them a task uses, as it does for
    // GPU cards. The other choices are not tried, so the search is incomplete.
    if (!cluster.free(agent).simple() && !cluster.free(agent).reserved().empty())
      proof_.incomplete = true;
  }
}

bool ExhaustiveSearch::place(std::span<const std::uint32_t> tasks, std::uint32_t stage,
                             const std::function<bool(const std::vector<Move>&)>& then) {
  if (tasks.size() > kTasksMax) {
    proof_.incomplete = true;
    return false;
  }
  const auto needs_of = [&](std::uint32_t task) -> const DemandShape& {
    return cluster_.state().shapes[cluster_.shape_of(task)].needs;
  };
  Round round{{}, {}, stage, true, then};
  for (const std::uint32_t task : tasks) {
    round.left.push_back({.task = task, .from = cluster_.agent_of(task)});
    if (depends_on_other_agents(cluster_.rules_of(task))) round.any_order = false;
    if (needs_of(task).resources.gpus() != Quantity::whole(needs_of(task).cards))
      proof_.incomplete = true;
  }
  std::ranges::stable_sort(round.left, std::greater<>(), [&](const Move& move) {
    const Resources& needs = needs_of(move.task).resources;
    return std::tuple(needs.gpus(), needs.cpus(), needs.mem(), cluster_.shape_of(move.task));
  });
  const std::uint64_t before = hash_;
  hash_ += Choices(0).choose(kTriedStage, stage, 0);
  const bool found = extend(round);
  hash_ = before;
  return found;
}

bool ExhaustiveSearch::is_stranded(std::uint32_t task) {
  const std::uint32_t shape = cluster_.shape_of(task);
  return cluster_.agent_of(task) == kNowhere &&
         std::ranges::none_of(open_, [&](std::uint32_t agent) {
           proof_.effort.spend(1);
           const auto violation = cluster_.violation(shape, agent);
           return (!violation || violation->rule >= placement::Rule::Spread) &&
                  cluster_.resources_for(shape, agent);
         });
}

bool ExhaustiveSearch::extend(Round& round) {
  if (proof_.effort.spent() ||
      !seen_.insert(hash_ + Choices(0).choose(kTriedStage, round.stage, 1)).second) {
    return false;
  }
  const Arrangement::Mark mark = cluster_.mark();
  if (round.left.empty() && round.then(round.done)) return true;
  // If a disruption budget delays some evictions, only one order of the evictions is tried, so the
  // search may be incomplete.
  if (!evict_within_budgets(cluster_, round.left, round.done.size()) && !round.any_order)
    proof_.incomplete = true;
  if (std::ranges::none_of(round.left, [&](const Move& move) { return is_stranded(move.task); })) {
    for (std::size_t i = 0; i < round.left.size(); ++i) {
      if (cluster_.agent_of(round.left[i].task) != kNowhere) continue;
      if (extend_with(round, i)) return true;
      if (round.any_order) break;
    }
  }
  cluster_.roll_back(mark);
  return false;
}

bool ExhaustiveSearch::extend_with(Round& round, std::size_t which) {
  const Move move = round.left[which];
  const auto at = static_cast<std::ptrdiff_t>(which);
  round.left.erase(round.left.begin() + at);
  round.done.push_back(move);
  const std::uint64_t sort = 2ULL * cluster_.shape_of(move.task) + (marked_[move.task] ? 1 : 0);
  const std::uint64_t before = hash_;
  const Arrangement::Mark mark = cluster_.mark();
  proof_.effort.spend(open_.size());
  for (const std::uint32_t agent : open_) {
    if (!cluster_.put(move.task, agent)) continue;
    proof_.effort.spend(8);
    round.done.back().to = agent;
    hash_ = before + Choices(0).choose(kTriedMove, sort, agent);
    if (extend(round)) return true;
    cluster_.roll_back(mark);
  }
  hash_ = before;
  round.done.pop_back();
  round.left.insert(round.left.begin() + at, move);
  return false;
}

}  // namespace meseta::planning
