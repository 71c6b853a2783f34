#include "engine/master/preemption/room_search.hpp"

#include <algorithm>
#include <utility>

#include "engine/demand/copy.hpp"

namespace meseta::master {

namespace {

using Standing = Occupant::Standing;

constexpr std::uint32_t kChoiceStepsMax = 4096;    // For all agents of a decision together,
constexpr std::uint32_t kChoiceStepsMin = 64;      // but at least so many for each.
constexpr std::uint32_t kEntriesPerAgentMax = 32;  // Of the index, on average.

// The reservations that any shape uses before ordinary resources.
Quantities common_reserved(const Resources& usable) {
  if (usable.simple()) return {};
  return usable.filter([](const Resource& one) { return one.reserved() && !one.disk; }).scalars();
}

}  // namespace

RoomSearch::RoomSearch(State& m, const WaitingShape& waiting, const RoleSums& offered,
                       Attempt::Pass& pass, Time now)
    : m_(m),
      waiting_(waiting),
      pass_(pass),
      now_(now),
      rooms_(*m.allocator),
      claim_(m, waiting, offered) {
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    const std::int64_t all = m.allocator->capacity().get(static_cast<KnownName>(i)).milli;
    if (all > 0) weights_[i] = (std::int64_t{1} << 60) / all;
  }
}

void RoomSearch::note(PreemptionObstacle obstacle, const Text& name) {
  if (obstacle <= pass_.obstacle) return;
  pass_.obstacle = obstacle;
  pass_.name = name;
}

// An ordinary offer has no priority, as nobody has asked for it.
bool RoomSearch::may_rescind(const OfferRecord& offer, const Text& role) {
  if (const Time end = offer.made + m_.options.preemption.hold;
      offer.copies > 0 && offer.held && now_ < end) {
    pass_.wake = std::min(pass_.wake, end);
    return false;
  }
  const Claim::OnRole& terms = claim_.on(role);
  for (const Claim::Guarantee& guarantee : terms.guarantees) {
    if ((guarantee.used - guarantee.amounts).min(guarantee.amounts).empty() &&
        !(guarantee.amounts - guarantee.used).min(offer.resources.ordinary()).empty())
      return false;
  }
  if (offer.copies == 0 || terms.borrows) return true;
  const auto own = offer.priority == kNoPriority ? std::nullopt : std::optional(offer.priority);
  const RolePriorities priorities = m_.allocator->quotas().priorities(role);
  return priorities.effective(own, m_.frameworks[offer.framework].info->priority) <
         waiting_.priority();
}

// A built-in executor ends with its last task. A framework's own can stay.
bool RoomSearch::ends_with(Slot framework, const ExecutorInfo& executor,
                           std::span<const Occupant* const> victims) const {
  return !executor.custom &&
         std::ranges::none_of(m_.preemption->occupants.on(agent_), [&](const Occupant& other) {
           if (other.plain || other.standing == Standing::Leaving) return false;
           const TaskRecord& task = m_.tasks[other.task];
           return task.framework == framework && task.info->executor &&
                  task.info->executor->name == executor.name &&
                  std::ranges::find(victims, &other) == victims.end();
         });
}

// Finds the room of the agent and the needs. False if the shape cannot get the agent.
bool RoomSearch::measure(Slot agent) {
  agent_ = agent;
  const AgentRecord& record = m_.agents[agent];
  const Resources* const free =
      record.state == AgentState::Registered ? rooms_.free(waiting_, record.id) : nullptr;
  if (free == nullptr) return false;
  if (const std::optional<Time> until = rooms_.refused_until(waiting_, record.id)) {
    pass_.wake = std::min(pass_.wake, *until + Duration{1});
    return false;
  }
  room_ = *free;
  if (m_.preemption->occupants.leaving_by_agent().contains(agent)) {
    for (const Occupant& occupant : m_.preemption->occupants.on(agent)) {
      if (occupant.standing == Standing::Leaving) room_ += *m_.tasks[occupant.task].info->resources;
    }
    for_each<&ExecutorRecord::of_agent>(m_.executors, record.executors, [&](Slot slot) {
      const ExecutorRecord& executor = m_.executors[slot];
      if (ends_with(executor.framework, *executor.info, {})) room_ += executor.info->resources;
    });
  }
  offers_.clear();
  RoleSums rescinded;
  for_each<&OfferRecord::of_agent>(m_.offers, record.offers, [&](OfferTable::Number number) {
    const OfferRecord& offer = m_.offers[number];
    const Text& role = m_.frameworks[offer.framework].roles[offer.role];
    if (!may_rescind(offer, role)) return;
    offers_.push_back(number);
    room_ += offer.resources;
    if (!claim_.shortages().empty()) rescinded.add(role, offer.resources.ordinary());
  });
  for (const Hold& hold : rooms_.holds(record.id)) {
    const Resources awaited = hold.wanted - hold.collected;
    if (!hold.shape || !room_.contains(awaited)) return false;
    room_ -= awaited;
  }
  room_ = rooms_.usable(waiting_, room_);
  list_needs(rescinded);
  return true;
}

void RoomSearch::list_needs(const RoleSums& rescinded) {
  needs_.clear();
  problem_.needs.clear();
  const auto add = [&](const Quantities& amounts, const Claim::Shortage* shortage) {
    amounts.for_each([&](const ResourceName& name, Quantity amount) {
      needs_.push_back({name, shortage});
      problem_.needs.push_back(amount.milli);
    });
  };
  lacking_ = waiting_.shape().resources.scalars() - room_.scalars();
  add(lacking_, nullptr);
  for (const Claim::Shortage& shortage : claim_.shortages()) {
    const Quantities left = shortage.amounts - rescinded.of(shortage.role) - common_reserved(room_);
    add(left, &shortage);
    if (shortage.role.empty()) lacking_ = lacking_.max(left);
  }
  calls_loan_ = !lacking_.min(claim_.lent()).empty();
}

// Appends the staying tasks that end with this one. False if an earlier one has listed them.
bool RoomSearch::list_members(const Occupant& first) {
  members_.push_back(&first);
  const TaskRecord& task = m_.tasks[first.task];
  if (first.plain || !task.info->group) return true;
  for (const Occupant& other : m_.preemption->occupants.on(agent_)) {
    if (other.plain || other.standing != Standing::Staying || &other == &first) continue;
    const TaskRecord& record = m_.tasks[other.task];
    if (record.framework != task.framework || !(record.info->group == task.info->group)) continue;
    if (&other < &first) return false;
    members_.push_back(&other);
  }
  return true;
}

Resources RoomSearch::freed_by(const Unit& unit) const {
  Resources freed = unit.executor == nullptr ? Resources{} : *unit.executor;
  for (std::uint32_t i = unit.begin; i < unit.end; ++i)
    freed += *m_.tasks[members_[i]->task].info->resources;
  return rooms_.usable(waiting_, freed);
}

void RoomSearch::take_allowance(const Allowance& allowance, std::int64_t all, std::int64_t amount) {
  const auto known = std::ranges::find_if(allowances_, [&](const Allowance& other) {
    return other.framework == allowance.framework && other.resource == allowance.resource &&
           other.name == allowance.name;
  });
  const auto index = static_cast<std::uint32_t>(known - allowances_.begin());
  if (known == allowances_.end()) {
    allowances_.push_back(allowance);
    problem_.allowances.push_back(INT64_MAX);
  }
  problem_.allowances[index] = std::clamp<std::int64_t>(all, 0, problem_.allowances[index]);
  problem_.takes.push_back({index, amount});
}

// A role that has borrowed what is lacking cannot keep it by being below its guarantee of
// something else, which it can have again at any time.
void RoomSearch::take_guarantees(const Claim::OnRole& terms, const Quantities& ordinary,
                                 bool loan) {
  for (const Claim::Guarantee& guarantee : terms.guarantees) {
    const bool owes = loan && !(guarantee.used - guarantee.amounts)
                                   .min(guarantee.amounts)
                                   .min(lacking_)
                                   .min(ordinary)
                                   .empty();
    guarantee.amounts.for_each([&](const ResourceName& name, Quantity amount) {
      const Quantity spare = guarantee.used.get(name) - amount;
      if (owes && spare < Quantity{} && lacking_.get(name) == Quantity{}) return;
      take_allowance({guarantee.role, name}, spare.milli, ordinary.get(name).milli);
    });
  }
}

// A task that does not run yet may be a replacement, so it cannot be counted and must stay.
void RoomSearch::take_away_limit(const Occupant& member) {
  const TaskRecord& task = m_.tasks[member.task];
  if (!task.info->away) return;
  const AwayLimit& limit = *task.info->away;
  const std::int64_t most = limit.away_max;
  const AwayGroup& group = m_.preemption->frameworks[task.framework].groups[limit.group];
  take_allowance({.name = limit.group, .framework = task.framework}, most - group.away(),
                 member.present ? 1 : most + 1);
}

Int128 RoomSearch::lost_by(const Quantities& amounts, Time launched) const {
  Int128 share = 0;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    share = std::max(share, Int128{amounts.get(static_cast<KnownName>(i)).milli} * weights_[i]);
  }
  return share * ((now_ - launched) / microseconds(1));
}

void RoomSearch::add_gives(const Unit& unit, const Claim::OnRole& terms,
                           VictimProblem::Candidate& candidate) {
  const Occupant& first = *members_[unit.begin];
  const auto add = [&](const Quantities& all, const Quantities& ordinary,
                       const Quantities& reserved) {
    for (const Need& need : needs_) {
      Quantity given = (need.shortage == nullptr ? all : reserved).get(need.name);
      if (need.shortage != nullptr && lies_within(first.role, need.shortage->role))
        given += ordinary.get(need.name);
      problem_.gives.push_back(given.milli);
    }
    take_guarantees(terms, ordinary, unit.loan);
    candidate.lost = lost_by(all, first.launched);
  };
  if (first.plain) return add(first.amounts, first.amounts, {});
  const Resources freed = freed_by(unit);
  add(freed.scalars(), freed.ordinary(), common_reserved(freed));
  for (std::uint32_t i = unit.begin; i < unit.end; ++i) take_away_limit(*members_[i]);
}

// `most`: a higher priority cannot beat the best plan so far.
void RoomSearch::add_candidate(const Occupant& first, Priority most) {
  Unit unit{.begin = static_cast<std::uint32_t>(members_.size())};
  if (!list_members(first)) return;
  unit.end = static_cast<std::uint32_t>(members_.size());
  const auto members = std::span(members_).subspan(unit.begin);
  VictimProblem::Candidate candidate{.level = {first.priority, unit.end - unit.begin}};
  const Claim::OnRole& terms = claim_.on(first.role);
  for (const Occupant* const member : members) {
    candidate.level.priority = std::max(candidate.level.priority, member->priority);
    unit.loan =
        unit.loan || (calls_loan_ && terms.borrows && !member->amounts.min(claim_.lent()).empty());
  }
  const Priority priority = candidate.level.priority;
  if (priority > most || (priority >= waiting_.priority() && !unit.loan)) return;
  if (!first.plain) {
    const TaskRecord& task = m_.tasks[first.task];
    const Ref<ExecutorInfo>& executor = task.info->executor;
    if (executor && ends_with(task.framework, *executor, members))
      unit.executor = &executor->resources;
  }
  candidate.takes_begin = static_cast<std::uint32_t>(problem_.takes.size());
  add_gives(unit, terms, candidate);
  candidate.takes_end = static_cast<std::uint32_t>(problem_.takes.size());
  problem_.candidates.push_back(std::move(candidate));
  units_.push_back(unit);
}

std::optional<Resources> RoomSearch::copy_after(std::span<const std::uint32_t> units) const {
  Resources room = room_;
  for (const std::uint32_t unit : units) room += freed_by(units_[unit]);
  return copy_of(waiting_.shape(), room, rooms_.turn());
}

void RoomSearch::explain_failure() {
  std::vector<std::int64_t> left = problem_.needs;
  for (std::size_t i = 0; i < problem_.gives.size(); ++i)
    left[i % left.size()] -= problem_.gives[i];
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (left[i] <= 0) continue;
    if (needs_[i].shortage == nullptr) return note(PreemptionObstacle::TooLittle);
    const Text& role = needs_[i].shortage->role;
    return note(role.empty() ? PreemptionObstacle::Headroom : PreemptionObstacle::Limit, role);
  }
  note(PreemptionObstacle::TooLittle);
  left = problem_.allowances;
  for (const auto& [index, amount] : problem_.takes) {
    if ((left[index] -= amount) >= 0) continue;
    const bool of_role = allowances_[index].framework == kNoSlot;
    note(of_role ? PreemptionObstacle::Guarantee : PreemptionObstacle::AwayLimit,
         allowances_[index].name);
  }
}

std::optional<RoomPlan> RoomSearch::without_victims(Slot agent) {
  if (!measure(agent) || !needs_.empty()) return std::nullopt;
  std::optional<Resources> copy = copy_after({});
  if (!copy) return std::nullopt;
  return RoomPlan{agent, *std::move(copy), offers_};
}

std::optional<RoomPlan> RoomSearch::with_victims(Slot agent, const VictimCost* to_beat) {
  note(PreemptionObstacle::NoAgent);
  if (!measure(agent)) return std::nullopt;
  units_.clear();
  members_.clear();
  allowances_.clear();
  problem_.candidates.clear();
  problem_.gives.clear();
  problem_.takes.clear();
  problem_.allowances.clear();
  Priority most = calls_loan_ ? kPriorityMax : waiting_.priority() - 1;
  if (to_beat != nullptr) most = std::min(most, to_beat->levels.front().priority);
  for (const Occupant& occupant : m_.preemption->occupants.on(agent)) {
    if (occupant.standing == Standing::Staying && occupant.priority <= most)
      add_candidate(occupant, most);
  }
  // The sums usually decide. Only if their best choice lacks ports, cards or disks, each is tested.
  problem_.passes = nullptr;
  auto victims = choice_.choose(problem_, to_beat, steps_);
  std::optional<Resources> copy = victims ? copy_after(victims->candidates) : std::nullopt;
  if (victims && !copy) {
    problem_.passes = [this](auto units) { return copy_after(units).has_value(); };
    victims = choice_.choose(problem_, to_beat, steps_);
    if (victims) copy = copy_after(victims->candidates);
  }
  if (!victims || !copy) {
    if (to_beat == nullptr) explain_failure();
    return std::nullopt;
  }
  RoomPlan plan{.agent = agent,
                .copy = *std::move(copy),
                .offers = offers_,
                .cost = std::move(victims->cost)};
  for (const std::uint32_t chosen : victims->candidates) {
    const Unit& unit = units_[chosen];
    for (std::uint32_t i = unit.begin; i < unit.end; ++i)
      plan.victims.push_back({members_[i]->task, unit.loan});
  }
  return plan;
}

std::optional<RoomPlan> RoomSearch::among_next_agents() {
  const auto& index = m_.preemption->occupants.index();
  const std::uint32_t agents_max = m_.options.preemption.agents_max;
  auto entry = pass_.next ? index.lower_bound(*pass_.next) : index.begin();
  std::vector<std::pair<Slot, Priority>> agents;
  for (std::uint32_t left = agents_max * kEntriesPerAgentMax;
       entry != index.end() && agents.size() < agents_max && left > 0; ++entry, --left) {
    const bool lower = entry->priority < waiting_.priority();
    if (!lower && claim_.lent().empty()) {
      entry = index.end();
      break;
    }
    if (pass_.seen.test(entry->agent) || (!lower && !claim_.on(entry->role).borrows)) continue;
    pass_.seen.set(entry->agent);
    agents.emplace_back(entry->agent, entry->priority);
  }
  std::optional<RoomPlan> best;
  for (const auto& [agent, lowest] : agents) {
    if (best && (best->victims.empty() || lowest > best->cost.levels.front().priority)) break;
    steps_ = std::max(kChoiceStepsMin, kChoiceStepsMax / static_cast<std::uint32_t>(agents.size()));
    if (auto plan = with_victims(agent, best ? &best->cost : nullptr)) best = std::move(plan);
  }
  if (!best) {
    pass_.next = entry == index.end() ? std::nullopt : std::optional(*entry);
    return std::nullopt;
  }
  for (const auto& [agent, lowest] : agents) pass_.seen.clear(agent);
  return best;
}

}  // namespace meseta::master
