#include "planning/moves/agent_finder.hpp"

#include <algorithm>
#include <bit>
#include <numeric>
#include <string_view>
#include <unordered_map>
#include <utility>

#include "planning/moves/master_victims.hpp"

namespace meseta::planning {

namespace {

// A task that needs more than this share of an average agent is considered too large for the gaps
// that other tasks leave.
constexpr double kDifficultShare = 0.25;
constexpr std::uint32_t kSkippedPlacesMax = 1024;
constexpr std::size_t kPriorityLevelsMax = 64;
constexpr std::size_t kWordBits = 64;

constexpr std::uint64_t bit_of_position(std::size_t position) {
  return 1ULL << (position % kWordBits);
}

// Returns the first position at or after `from` whose bit is set, or SIZE_MAX if there is none.
std::size_t first_position_in(const AgentFinder::Bits& bits, std::size_t from) {
  std::uint64_t wanted = ~(bit_of_position(from) - 1);
  for (std::size_t word = from / kWordBits; word < bits.size(); ++word, wanted = UINT64_MAX) {
    const std::uint64_t found = bits[word] & wanted;
    if (found != 0) return word * kWordBits + static_cast<std::size_t>(std::countr_zero(found));
  }
  return SIZE_MAX;
}

bool narrows_the_choice(const placement::Rules& rules) {
  return !rules.constraints.empty() || !rules.any_of.empty() || !rules.volumes.empty() ||
         !rules.host_ports.empty() || !rules.affinity.empty() || !rules.anti_affinity.empty() ||
         !rules.spread.empty();
}

}  // namespace

AgentFinder::Stale::Stale(std::size_t all) : listed(all, true), agents(all) {
  std::iota(agents.begin(), agents.end(), 0U);
}

void AgentFinder::Stale::add(std::uint32_t agent) {
  if (listed[agent]) return;
  listed[agent] = true;
  agents.push_back(agent);
}

template <class Visit>
void AgentFinder::Stale::take(Visit visit) {
  for (const std::uint32_t agent : agents) {
    listed[agent] = false;
    visit(agent);
  }
  agents.clear();
}

AgentFinder::AgentFinder(const Arrangement& cluster)
    : cluster_(cluster),
      state_(cluster.state()),
      positions_(state_.agents.size()),
      stale_(state_.agents.size()),
      lowest_(cluster.rule_index().layout().kinds.size(), kPriorityMax),
      open_(state_.agents.size() / kWordBits + 1) {
  add_rows();
  add_searches();
  if (!state_.scenario.policy.preemption.enabled) return;
  for (const auto* const tasks : {&state_.tasks, &state_.pending}) {
    for (const ClusterState::Task& task : *tasks) {
      const ClusterState::Shape& shape = state_.shapes[task.shape];
      lowest_[shape.kind] = std::min(lowest_[shape.kind], shape.priority);
    }
  }
  lowest_of_all_ = std::ranges::min(lowest_);
}

void AgentFinder::add_rows() {
  std::vector<std::uint32_t> reserving = stale_.agents;
  std::erase_if(reserving, [&](std::uint32_t agent) { return !cluster_.has_reservations(agent); });
  add_row(std::string(kEverybody), stale_.agents);
  std::map<std::string, std::uint32_t> rows;
  for (const ClusterState::Tenant& tenant : state_.tenants) {
    const auto [row, added] = rows.try_emplace(tenant.role, kNowhere);
    if (added) {
      std::vector<std::uint32_t> agents = reserving;
      std::erase_if(agents, [&](std::uint32_t agent) {
        return state_.agents[agent].total.allocatable_to(tenant.role).reserved().empty();
      });
      if (!agents.empty()) {
        row->second = static_cast<std::uint32_t>(rows_.size());
        add_row(tenant.role, std::move(agents));
      }
    }
    row_of_.push_back(row->second);
  }
}

void AgentFinder::add_row(const std::string& role, std::vector<std::uint32_t> agents) {
  std::vector<std::tuple<bool, bool, Quantity, Quantity, Quantity, std::uint32_t>> keys;
  for (const std::uint32_t agent : agents) {
    const ClusterState::Host& host = state_.agents[agent];
    const Resources free = cluster_.usable(agent, role);
    keys.emplace_back(host.spare, host.total.gpus() > Quantity{}, free.gpus(), free.cpus(),
                      free.mem(), agent);
  }
  std::sort(keys.begin(), keys.end());
  const auto row = static_cast<std::uint32_t>(rows_.size());
  for (std::uint32_t index = 0; index < agents.size(); ++index) {
    const std::uint32_t agent = agents[index] = std::get<5>(keys[index]);
    positions_[agent].push_back(
        {row, index, row > 0 && cluster_.usable(agent, role).reserved().empty()});
  }
  rows_.push_back({role, std::move(agents), FreeTree(keys.size())});
}

void AgentFinder::add_searches() {
  std::array<double, 4> sums{};
  for (const ClusterState::Host& host : state_.agents) {
    const FreeTree::Amounts total = FreeTree::amounts_of(host.total);
    for (std::size_t i = 0; i < sums.size(); ++i) sums[i] += static_cast<double>(total[i]);
  }
  std::vector<std::tuple<bool, bool, bool, double, std::uint32_t>> sizes;
  for (std::uint32_t index = 0; index < state_.shapes.size(); ++index) {
    const ClusterState::Shape& shape = state_.shapes[index];
    const placement::Rules& rules = state_.rules(shape.kind);
    Traits& traits = searches_.emplace_back().traits;
    traits.needs = FreeTree::amounts_of(shape.needs);
    traits.may_unblock = !rules.affinity.empty() || !rules.spread.empty();
    double share = 0;
    for (std::size_t i = 0; i < sums.size(); ++i) {
      share = std::max(share, static_cast<double>(traits.needs[i]) / std::max(sums[i], 1.0));
    }
    const bool constrained = !shape.models.empty() || narrows_the_choice(rules) ||
                             !state_.tenants[shape.tenant].excluded.empty();
    const bool cards = shape.needs.resources.gpus() > Quantity{};
    traits.difficult = constrained || cards || rules.every_agent ||
                       share * static_cast<double>(positions_.size()) > kDifficultShare;
    sizes.emplace_back(rules.every_agent, constrained, cards, share, index);
  }
  std::sort(sizes.begin(), sizes.end(), std::greater<>());
  for (std::uint32_t i = 0; i < sizes.size(); ++i) searches_[std::get<4>(sizes[i])].traits.rank = i;
}

void AgentFinder::mark_stale(std::uint32_t agent) {
  stale_.add(agent);
  for (Level& level : levels_) level.stale.add(agent);
}

void AgentFinder::track_shape(std::uint32_t shape) {
  if (std::exchange(tracked_shape_, shape) == shape) return;
  with_capacity_.assign(positions_.size() / kWordBits + 1, 0);
  stale_ = Stale(positions_.size());
}

void AgentFinder::note_open(std::uint32_t agent) {
  const std::size_t position = positions_[agent][0].index;
  open_[position / kWordBits] &= ~bit_of_position(position);
  if (cluster_.is_open(agent)) open_[position / kWordBits] |= bit_of_position(position);
}

void AgentFinder::refresh() {
  stale_.take([&](std::uint32_t agent) {
    note_open(agent);
    const bool full = !cluster_.is_open(agent) || cluster_.free_slots(agent) == 0U;
    for (const Position& position : positions_[agent]) {
      Row& row = rows_[position.row];
      const Resources free = cluster_.usable(agent, row.role);
      const bool closed = full || (position.used_up && free.reserved().empty());
      row.tree.set(position.index, closed ? FreeTree::kClosed : FreeTree::amounts_of(free));
    }
    if (tracked_shape_ == kNowhere) return;
    const std::size_t position = positions_[agent][0].index;
    with_capacity_[position / kWordBits] &= ~bit_of_position(position);
    if (!full && cluster_.resources_for(tracked_shape_, agent))
      with_capacity_[position / kWordBits] |= bit_of_position(position);
  });
}

AgentFinder::Level& AgentFinder::level_of(Priority priority) {
  auto level = std::ranges::find(levels_, priority, &Level::priority);
  if (level == levels_.end()) {
    if (levels_.size() == kPriorityLevelsMax) levels_.pop_back();
    level = levels_.insert(levels_.end(),
                           {priority, FreeTree(positions_.size()), Stale(positions_.size()),
                            std::vector<bool>(positions_.size())});
  }
  level->stale.take([&](std::uint32_t agent) {
    constexpr FreeTree::Amounts kUnbounded{INT64_MAX, INT64_MAX, INT64_MAX, INT64_MAX, INT64_MAX};
    note_open(agent);
    const std::size_t position = positions_[agent][0].index;
    level->unbounded[position] = cluster_.is_open(agent);
    level->tree.set(position, cluster_.is_open(agent) ? kUnbounded : FreeTree::kClosed);
  });
  return *level;
}

void AgentFinder::set_bound(Level& level, std::size_t position) {
  const std::uint32_t agent = agents()[position];
  FreeTree::Amounts sums = FreeTree::amounts_of(cluster_.free(agent));
  bool any = false;
  for (const std::uint32_t task : cluster_.tasks_on(agent)) {
    const std::uint32_t shape = cluster_.held_shape_of(task);
    if (state_.shapes[shape].priority >= level.priority) continue;
    any = true;
    for (std::size_t i = 0; i < sums.size(); ++i) sums[i] += traits(shape).needs[i];
  }
  // Assume that all of this GPU capacity is on one card, which gives an upper bound.
  sums[4] = sums[3];
  level.tree.set(position, any ? sums : FreeTree::kClosed);
  level.unbounded[position] = false;
}

AgentFinder::Bits& AgentFinder::suitable(std::uint32_t shape) {
  Bits*& bits = searches_[shape].suitable;
  if (bits != nullptr) return *bits;
  const ClusterState::Shape& wanted = state_.shapes[shape];
  const ClusterState::Tenant& tenant = state_.tenants[wanted.tenant];
  const bool anywhere = tenant.excluded.empty() && tenant.excluded_spares.empty();
  FilterKey key{cluster_.rule_index().filter_of(wanted.kind), anywhere ? kNowhere : wanted.tenant,
                wanted.models};
  bits = &filters_.try_emplace(std::move(key), positions_.size() / kWordBits + 1, UINT64_MAX)
              .first->second;
  return *bits;
}

const AgentFinder::Places& AgentFinder::places(const std::string& per) {
  const auto [found, added] = places_.try_emplace(per);
  Places& grouping = found->second;
  if (!added) return grouping;
  std::unordered_map<std::string_view, std::uint32_t> known;
  grouping.of_agent.resize(positions_.size());
  for (std::uint32_t agent = 0; agent < positions_.size(); ++agent) {
    const std::string* const value = cluster_.rule_index().property(agent, per);
    if (value == nullptr) continue;
    const auto [place, first] = known.try_emplace(*value, grouping.count);
    grouping.of_agent[agent] = place->second;
    grouping.count += first ? 1 : 0;
    grouping.single = grouping.single && first;
  }
  if (grouping.single || grouping.count > kSkippedPlacesMax) return grouping;
  grouping.members.assign(grouping.count, Bits(positions_.size() / kWordBits + 1));
  for (std::size_t position = 0; position < positions_.size(); ++position) {
    grouping.members[grouping.of_agent[agents()[position]]][position / kWordBits] |=
        bit_of_position(position);
  }
  return grouping;
}

void AgentFinder::skip_place(Sweep& sweep, placement::RuleViolation violation,
                             std::uint32_t agent) {
  using enum placement::Rule;
  if (violation != sweep.violation) {
    const placement::Rules& rules = state_.rules(state_.shapes[sweep.shape].kind);
    sweep.violation = violation;
    sweep.places = nullptr;
    if (violation.rule == Spread) sweep.places = &places(rules.spread[violation.item].per);
    if (violation.rule == Affinity) sweep.places = &places(rules.affinity[violation.item].per);
    if (violation.rule == AntiAffinity)
      sweep.places = &places(rules.anti_affinity[violation.item].per);
  }
  if (sweep.places == nullptr || sweep.places->members.empty()) return;
  if (sweep.left.empty()) sweep.left = suitable(sweep.shape);
  const Bits& members = sweep.places->members[sweep.places->of_agent[agent]];
  // Also drop all agents that are not open. Often only a lost zone remains, and its agents then
  // need not be tried one by one.
  for (std::size_t word = 0; word < members.size(); ++word)
    sweep.left[word] &= open_[word] & ~members[word];
}

bool AgentFinder::victims_can_resolve(std::uint32_t shape, placement::RuleViolation violation) {
  using enum placement::Rule;
  if (violation.rule != Spread && violation.rule != AntiAffinity) {
    return violation.rule > Volume && violation.rule != Affinity;
  }
  const ClusterState::Shape& wanted = state_.shapes[shape];
  const auto [lowest, added] = lowest_selected_.try_emplace({wanted.kind, violation}, kPriorityMax);
  if (added) {
    const placement::Rules& rules = state_.rules(wanted.kind);
    const placement::Selector& tasks = violation.rule == Spread
                                           ? rules.spread[violation.item].tasks
                                           : rules.anti_affinity[violation.item].tasks;
    for (const std::uint32_t kind : cluster_.rule_index().kinds_of(tasks)) {
      lowest->second = std::min(lowest->second, lowest_[kind]);
    }
  }
  return lowest->second < wanted.priority;
}

// Returns the first position in [from, end) whose agent has enough resources in the sweep's tree
// and is not forbidden by a rule. Returns `end` if there is none.
std::size_t AgentFinder::next_allowed(Sweep& sweep, std::size_t from, std::size_t end) {
  using enum placement::Rule;
  Bits& lasting = suitable(sweep.shape);
  while ((from = first_position_in(sweep.left.empty() ? lasting : sweep.left, from)) < end) {
    const std::size_t position = sweep.tree.first_with(traits(sweep.shape).needs, from);
    if (std::exchange(from, position) != position) continue;
    const std::uint32_t agent = agents()[from++];
    const bool suits = state_.suits(state_.shapes[sweep.shape], agent);
    const auto violation =
        suits ? cluster_.violation(sweep.shape, agent) : placement::RuleViolation{Constraint};
    if (!violation || (sweep.preempting && victims_can_resolve(sweep.shape, *violation)))
      return position;
    if (violation->rule >= Taint && violation->rule <= Volume) {
      lasting[position / kWordBits] &= ~bit_of_position(position);
    } else {
      skip_place(sweep, *violation, agent);
    }
  }
  return end;
}

std::uint32_t AgentFinder::find_reserved(std::uint32_t shape) {
  const std::uint32_t index = row_of_[state_.shapes[shape].tenant];
  if (index == kNowhere) return kNowhere;
  const Row& row = rows_[index];
  std::size_t& next = searches_[shape].next[0];
  if (traits(shape).may_unblock) next = 0;
  for (; (next = row.tree.first_with(traits(shape).needs, next)) < row.tree.size(); ++next) {
    if (cluster_.admits(shape, row.agents[next])) return row.agents[next];
  }
  return kNowhere;
}

std::uint32_t AgentFinder::find(std::uint32_t shape) {
  refresh();
  Search& search = searches_[shape];
  if (std::exchange(search.epoch, epoch_) != epoch_) search.next = {};
  search.refusal = {};
  if (const std::uint32_t agent = find_reserved(shape); agent != kNowhere) return agent;
  Sweep sweep{shape, rows_[0].tree, false};
  if (shape == tracked_shape_) {
    sweep.left = suitable(shape);
    for (std::size_t word = 0; word < with_capacity_.size(); ++word)
      sweep.left[word] &= with_capacity_[word];
  }
  std::size_t& next = search.next[1];
  for (const std::size_t end : {positions_.size(), next}) {
    for (; (next = next_allowed(sweep, next, end)) < end; ++next) {
      const auto taken = cluster_.resources_for(shape, agents()[next]);
      if (!taken) continue;
      // No reservations are involved here, so a quota that forbids this agent forbids all agents.
      search.refusal = cluster_.exceeded_limit(shape, *taken);
      return search.refusal.empty() ? agents()[next] : kNowhere;
    }
    if (!search.traits.may_unblock) break;
    next = 0;
  }
  return kNowhere;
}

void AgentFinder::each_with_victims(std::uint32_t shape, std::size_t& position,
                                    const std::function<bool(std::uint32_t agent)>& enough) {
  // To take back a loan, tasks of any priority can be preempted.
  const bool calls_loan = !lender_for(cluster_, shape).empty();
  Level& level = level_of(calls_loan ? kPriorityMax + 1 : state_.shapes[shape].priority);
  Sweep sweep{shape, level.tree, true};
  for (const std::size_t end : {positions_.size(), position}) {
    while ((position = next_allowed(sweep, position, end)) < end) {
      if (level.unbounded[position]) {
        set_bound(level, position);
        continue;
      }
      if (enough(agents()[position])) return;
      ++position;
    }
    position = 0;
  }
}

bool AgentFinder::outranks_any(std::uint32_t shape) const {
  return state_.shapes[shape].preempts &&
         (state_.shapes[shape].priority > lowest_of_all_ || !lender_for(cluster_, shape).empty());
}

FreeTree::Amounts AgentFinder::largest(std::uint32_t shape) {
  refresh();
  const std::uint32_t row = row_of_[state_.shapes[shape].tenant];
  FreeTree::Amounts most = rows_[row == kNowhere ? 0 : row].tree.largest();
  for (std::size_t i = 0; i < most.size(); ++i) {
    most[i] = std::max({most[i], rows_[0].tree.largest()[i], std::int64_t{0}});
  }
  return most;
}

}  // namespace meseta::planning
