#include "planning/moves/copy_counter.hpp"

#include <algorithm>
#include <array>
#include <optional>

#include "engine/demand/copy.hpp"
#include "planning/moves/agent_finder.hpp"
#include "planning/moves/kube_scheduler.hpp"
#include "planning/moves/victim_choice.hpp"

namespace meseta::planning {

namespace {

// Returns how many tasks fit on the GPUs in `free`, if each task needs `milli` thousandths of
// `count` cards. Tasks take the fullest cards that still suffice, and keep taking the same cards
// until one of them is full.
std::int64_t copies_on_cards(Cards free, std::uint32_t count, std::uint32_t milli) {
  std::int64_t copies = 0;
  while (const std::optional<Cards> chosen = free.tightest(count, milli)) {
    std::uint32_t rounds = Cards::kMilliMax;
    const std::uint32_t end = chosen->end();
    for (std::uint32_t card = 0; card < end; ++card) {
      if (chosen->get(card) > 0) rounds = std::min(rounds, free.get(card) / milli);
    }
    for (std::uint32_t card = 0; card < end; ++card) {
      if (chosen->get(card) > 0) free.set(card, free.get(card) - rounds * milli);
    }
    copies += rounds;
  }
  return copies;
}

// Tries to place the evicted tasks in `away`, and removes the placed tasks from that list. Returns
// false if no task could be placed.
bool restart_victims(Arrangement& cluster, std::vector<std::uint32_t>& away, Copies& copies) {
  if (away.empty()) return false;
  const Moves moves = place(cluster, away, {.unplaced_max = UINT64_MAX});
  std::ranges::copy_if(moves.all, std::back_inserter(copies.restarted),
                       [](const Move& move) { return move.to != kNowhere; });
  away = unplaced_tasks(moves);
  return away.size() < moves.all.size();
}

}  // namespace

Copies place_copies(Arrangement& cluster, std::uint32_t shape, bool preempt,
                    KubeScheduler* scheduler) {
  cluster.finder().reset_searches();
  if (preempt && cluster.finder().outranks_any(shape)) cluster.finder().track_shape(shape);
  // Victims on different agents are compared only up to this cluster size. In a larger cluster,
  // comparing them for each copy would take too long.
  constexpr std::size_t kComparedMax = 100;
  const ClusterState& state = cluster.state();
  const bool choice_matters =
      scheduler != nullptr || !state.away_max.empty() || cluster.has_at_least() ||
      std::ranges::any_of(state.tenants, [](const auto& one) { return !one.guaranteed.empty(); });
  const bool compares = choice_matters && state.agents.size() <= kComparedMax;
  VictimChoice choice(cluster, compares ? kComparedMax : 1, scheduler);
  Copies copies;
  std::vector<std::uint32_t> away;
  for (; copies.count < kPlacedCopiesMax; ++copies.count) {
    const std::uint32_t task = cluster.new_task(shape);
    VictimChoice::Victims target{cluster.find(shape), {}};
    if (target.agent != kNowhere && scheduler != nullptr) target.agent = scheduler->choose(task);
    if (target.agent == kNowhere && preempt) target = choice.make_room(shape);
    if (target.agent == kNowhere && restart_victims(cluster, away, copies))
      target = choice.make_room(shape);
    if (target.agent == kNowhere) break;
    std::ranges::copy_if(target.tasks, std::back_inserter(away), [&](std::uint32_t victim) {
      return victim < state.tasks.size() &&
             (state.tasks[victim].group != kNowhere || cluster.at_least_budget(victim) != kNowhere);
    });
    cluster.put_admitted(task, target.agent);
    if (copies.steps.empty() || copies.steps.back().agent != target.agent ||
        !target.tasks.empty()) {
      copies.steps.push_back({target.agent, 0, std::move(target.tasks)});
    }
    ++copies.steps.back().count;
  }
  return copies;
}

CopyCounter::CopyCounter(Arrangement& cluster, std::uint32_t shape, bool preempt)
    : cluster_(cluster),
      state_(cluster.state()),
      index_(shape),
      shape_(state_.shapes[shape]),
      role_(state_.tenants[shape_.tenant].role),
      start_(cluster.mark()),
      preempt_(preempt && cluster.finder().outranks_any(shape)),
      copies_conflict_(cluster.rule_index().selects_itself(shape_.kind) ||
                       !state_.rules(shape_.kind).host_ports.empty()),
      needs_(shape_.needs.resources.list()),
      large_enough_(state_.scenario.cluster.size()) {
  const ClusterState& state = state_;
  const bool far = rules_span_agents();
  const bool limited = cluster.quota_ledger().any() ||
                       (preempt_ && (!state.away_max.empty() || cluster.has_at_least()));
  is_additive_ = !far && !(limited && (preempt_ || copies_conflict_));
  depends_on_order_ =
      preempt_ ? far || limited : far && cluster.rule_index().selects_itself(shape_.kind);
  if (shape_.needs.ports > 0 && shape_.needs.resources.ports().empty()) {
    needs_.push_back(Resource::of(KnownName::Ports, Ranges()));
  }
  sums_.resize(FirstResource + 2 * needs_.size());
  for (std::uint32_t agent = 0; agent < state.agents.size(); ++agent) {
    const ClusterState::Host& host = state.agents[agent];
    if (agent == 0 || state.agents[agent - 1].of_class != host.of_class) {
      large_enough_[host.of_class] =
          copy_of(shape_.needs, usable_by(host.total, role_), 0).has_value();
    }
    const Counts& counts = of_agent_.emplace_back(count(agent));
    for (std::size_t i = 0; i < sums_.size(); ++i) sums_[i] += counts[i];
  }
}

bool CopyCounter::rules_span_agents() {
  const auto wide = [&](const auto& rule) { return !cluster_.finder().places(rule.per).single; };
  const auto levels = [&](const placement::SpreadRule& rule) {
    return rule.skew_max > 0 || wide(rule);
  };
  const auto repels = [&](const placement::Neighbours& rule) {
    return wide(rule) &&
           std::ranges::binary_search(cluster_.rule_index().kinds_of(rule.tasks), shape_.kind);
  };
  const placement::Rules& own = state_.rules(shape_.kind);
  return !own.affinity.empty() || std::ranges::any_of(own.spread, levels) ||
         std::ranges::any_of(own.anti_affinity, wide) ||
         std::ranges::any_of(cluster_.rule_index().layout().kinds,
                             [&](const placement::Rules& other) {
                               return std::ranges::any_of(other.anti_affinity, repels);
                             });
}

std::int64_t CopyCounter::copies(const Resource& need, const Resources& free) const {
  if (need.name.is(KnownName::Ports) && shape_.needs.ports > 0) {
    const std::uint64_t sets = free.ports().count() / (shape_.needs.ports + need.ranges.count());
    if (need.empty() || sets == 0) return static_cast<std::int64_t>(sets);
  }
  if (need.kind != ValueKind::Scalar) return free.to_unreserved().contains(Resources(need)) ? 1 : 0;
  if (!need.name.is(KnownName::Gpus)) return free.total(need.name).milli / need.scalar.milli;
  const std::uint32_t cards = shape_.needs.cards;
  const auto milli = static_cast<std::uint32_t>(need.scalar.milli / cards);
  if (free.simple()) return copies_on_cards(free.cards(), cards, milli);
  // A task takes all of its cards from a single reservation, or all from unreserved resources.
  std::int64_t sum = 0;
  free.for_each([&](const Resource& entry) { sum += copies_on_cards(entry.cards, cards, milli); });
  return sum;
}

CopyCounter::Counts CopyCounter::count(std::uint32_t agent) {
  Counts counts(sums_.size());
  if (!cluster_.is_open(agent) || !state_.suits(shape_, agent)) return counts;
  const auto violation = cluster_.violation(index_, agent);
  if (violation && violation->rule <= placement::Rule::Volume) return counts;
  counts[Suitable] = 1;
  if (!large_enough_[state_.agents[agent].of_class]) return counts;
  counts[LargeEnough] = 1;
  const Arrangement::Mark before = cluster_.mark();
  if (preempt_) {
    for (const std::uint32_t task : possible_victims(cluster_, index_, agent)) cluster_.evict(task);
  }
  count_resources(agent, counts);
  if (is_additive_ && cluster_.has_rules()) count_rules(agent, counts);
  cluster_.roll_back(before);
  return counts;
}

void CopyCounter::count_rules(std::uint32_t agent, Counts& counts) {
  std::int64_t placed = 0;
  while (copies_conflict_ && cluster_.put(cluster_.new_task(index_), agent)) ++placed;
  const auto violation = cluster_.violation(index_, agent);
  if (!violation) return;
  counts[FirstRule + static_cast<std::size_t>(violation->rule)] = counts[Fitting] - placed;
  counts[Fitting] = placed;
  for (std::size_t i = FirstResource + 1; i < counts.size(); i += 2)
    counts[i] = std::min(counts[i], placed);
}

void CopyCounter::count_resources(std::uint32_t agent, Counts& counts) const {
  const Resources free = cluster_.usable(agent, role_);
  const std::optional<std::uint32_t> slots = cluster_.free_slots(agent);
  counts[slots ? Slots : Unlimited] = slots.value_or(1);
  counts[Fitting] = needs_.empty() ? std::int64_t{kPlacedCopiesMax} : INT64_MAX;
  if (slots) counts[Fitting] = *slots;
  for (std::size_t i = 0; i < needs_.size(); ++i) {
    counts[FirstResource + 2 * i] = copies(needs_[i], free);
    counts[Fitting] = std::min(counts[Fitting], counts[FirstResource + 2 * i]);
  }
  if (!cluster_.has_reservations(agent)) return;
  const Resources reserved = free.reserved();
  for (std::size_t i = 0; i < needs_.size(); ++i) {
    counts[FirstResource + 2 * i + 1] = std::min(counts[Fitting], copies(needs_[i], reserved));
  }
}

// Adds the bounds that quotas and `max_offer` put on the count. Reservations count against a quota
// whether they are used or not, so the tasks that fit into reservations are added to what the quota
// allows.
void CopyCounter::add_quota_bounds(const Counts& sums, FitCount& fit) const {
  const QuotaBooks::Allowance allowed = cluster_.quota_ledger().allowance(shape_.tenant);
  const auto add = [&](const char* name, const Limits& limits, bool for_each_task) {
    std::optional<std::int64_t> least;
    for (std::size_t i = 0; i < needs_.size(); ++i) {
      const Quantity most = limits.get(needs_[i].name);
      const Quantity need = needs_[i].scalar;
      if (most == Limits::kUnlimited || need == Quantity{}) continue;
      if (for_each_task && need <= most) continue;
      const std::int64_t tasks = sums[FirstResource + 2 * i + 1] + most.milli / need.milli;
      least = std::min(least.value_or(tasks), tasks);
    }
    if (least) fit.bounds.push_back({name, static_cast<std::uint64_t>(*least)});
  };
  add("quota-limit", allowed.by_limit, false);
  add("quota-guarantee", allowed.by_guarantees, false);
  add("max-offer", cluster_.max_offer(), true);
}

FitCount CopyCounter::summed() {
  Counts sums = sums_;
  for (const std::uint32_t agent : cluster_.changed_since(start_)) {
    const Counts counts = count(agent);
    for (std::size_t i = 0; i < sums.size(); ++i) sums[i] += counts[i] - of_agent_[agent][i];
  }
  FitCount fit{.tasks = static_cast<std::uint64_t>(sums[Fitting])};
  for (std::size_t i = 0; i < needs_.size(); ++i) {
    fit.bounds.push_back({std::string(needs_[i].name.view()),
                          static_cast<std::uint64_t>(sums[FirstResource + 2 * i])});
  }
  const std::string slots(name_of(placement::Rule::TasksMax));
  if (sums[LargeEnough] > 0 && sums[Unlimited] == 0) {
    fit.bounds.push_back({slots, static_cast<std::uint64_t>(sums[Slots])});
  }
  fit.limit = fit.bounds.empty() ? "nothing"
                                 : std::ranges::min(fit.bounds, {}, &FitCount::Bound::tasks).name;
  const auto rules = sums.begin() + FirstRule;
  if (const auto worst = std::max_element(rules, rules + kRules); *worst > 0) {
    fit.limit = name_of(static_cast<placement::Rule>(worst - rules));
  }
  add_quota_bounds(sums, fit);
  for (const FitCount::Bound& bound : fit.bounds) {
    if (bound.tasks >= fit.tasks) continue;
    fit.tasks = bound.tasks;
    fit.limit = bound.name;
  }
  if (sums[LargeEnough] == 0) fit.limit = sums[Suitable] == 0 ? "no-agent" : "too-large";
  return fit;
}

FitCount CopyCounter::count_fitting(KubeScheduler* scheduler) {
  FitCount fit = summed();
  if (is_additive_) return fit;
  const std::uint64_t with_all_victims = fit.tasks;
  const Arrangement::Mark before = cluster_.mark();
  fit.tasks =
      place_copies(cluster_, index_, preempt_, depends_on_order_ ? scheduler : nullptr).count;
  // Report as the limit the rule that forbids the most agents with enough free resources.
  std::array<std::uint32_t, kRules> agents{};
  for (std::uint32_t agent = 0; agent < state_.agents.size(); ++agent) {
    if (!cluster_.is_open(agent) || !cluster_.resources_for(index_, agent)) continue;
    const auto violation = cluster_.violation(index_, agent);
    if (violation && violation->rule > placement::Rule::TasksMax)
      ++agents[static_cast<std::size_t>(violation->rule)];
  }
  const bool by_quota = !cluster_.finder().refusal(index_).empty();
  if (const auto* const worst = std::ranges::max_element(agents); *worst > 0 && !by_quota) {
    fit.limit = name_of(static_cast<placement::Rule>(worst - agents.data()));
  } else if (preempt_ && fit.tasks < with_all_victims && !by_quota && !rules_span_agents()) {
    fit.limit = "protected";
  }
  cluster_.roll_back(before);
  // Drop the bounds that the count has exceeded. The quota bounds were computed before the victims
  // had freed their share of the quota.
  std::erase_if(fit.bounds, [&](const FitCount::Bound& bound) { return bound.tasks < fit.tasks; });
  return fit;
}

}  // namespace meseta::planning
