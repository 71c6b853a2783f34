#include "engine/master/preemption/agent_victims.hpp"

#include <algorithm>

#include "engine/master/declared_services.hpp"
#include "engine/master/job_parts.hpp"

namespace meseta::master {

AgentVictims::AgentVictims(State& m, const WaitingShape& waiting, Claim& claim,
                           const AgentRoom& room, Time now)
    : m_(m), waiting_(waiting), claim_(claim), room_(room), now_(now), allocator_(*m.allocator) {
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    const std::int64_t all = m.allocator->capacity().get(static_cast<KnownName>(i)).milli;
    if (all > 0) weights_[i] = (std::int64_t{1} << 60) / all;
  }
}

std::span<const Occupant* const> AgentVictims::members_of(const Unit& unit) const {
  return std::span(members_).subspan(unit.begin, unit.end - unit.begin);
}

const Resources& AgentVictims::resources_of(const Occupant& occupant) const {
  return *record_of(m_, occupant.task).info->resources;
}

// A quick test that returns false if preempting all tasks with a priority up to `most` would
// certainly not free enough.
bool AgentVictims::may_be_enough(Priority most) const {
  Quantities all;
  for (const Occupant& occupant : m_.preemption->occupants.on(room_.agent())) {
    if (occupant.priority > most) continue;
    if (!occupant.plain) return true;
    all += occupant.amounts;
  }
  return all.contains(room_.missing());
}

// Returns true if preempting the task may help although it adds nothing to the needed amounts. CPUs
// and memory are interchangeable, but a copy may need specific cards, disks, ports or reservations.
bool AgentVictims::helps_beyond_sums(const Occupant& plain) const {
  const Resources& wanted = waiting_.shape().resources;
  return !wanted.simple() || (waiting_.shape().ports > 0 && !resources_of(plain).simple()) ||
         std::min(wanted.gpus(), plain.amounts.get(KnownName::Gpus)) > Quantity{} ||
         std::min(wanted.disk(), plain.amounts.get(KnownName::Disk)) > Quantity{};
}

// Appends the task, and the other tasks of its group that are not being killed, to members_.
// Returns false if the group was already listed for an earlier task.
bool AgentVictims::list_members(const Occupant& first) {
  members_.push_back(&first);
  if (first.plain) return true;
  const TaskRecord& task = record_of(m_, first.task);
  if (!task.info->group) return true;
  for (const Occupant& other : m_.preemption->occupants.on(room_.agent())) {
    if (other.plain || other.standing != Occupant::Standing::Staying || &other == &first) continue;
    const TaskRecord& record = record_of(m_, other.task);
    if (record.framework != task.framework || !(record.info->group == task.info->group)) continue;
    if (&other < &first) return false;
    members_.push_back(&other);
  }
  return true;
}

void AgentVictims::take_allowance(const Allowance& allowance, std::int64_t all,
                                  std::int64_t amount) {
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

// Adds the allowances that keep the victim's roles from falling below their guarantees. There is
// one exception. A role that has borrowed the lacking resource is not protected by being below its
// guarantee for another resource, which it can get again at any time.
void AgentVictims::take_guarantees(const Claim::RoleClaim& role_claim, const Quantities& ordinary,
                                   const Quantities& returned) {
  for (const Claim::Guarantee& guarantee : role_claim.guarantees) {
    bool owes = false;
    guarantee.amounts.for_each([&](const ResourceName& name, Quantity amount) {
      owes = owes || (returned.get(name) > Quantity{} && guarantee.used.get(name) > amount &&
                      room_.lacking().get(name) > Quantity{});
    });
    guarantee.amounts.for_each([&](const ResourceName& name, Quantity amount) {
      const Quantity spare = guarantee.used.get(name) - amount;
      if (owes && spare < Quantity{} && room_.lacking().get(name) == Quantity{}) return;
      take_allowance({guarantee.role, name}, spare.milli, ordinary.get(name).milli);
    });
  }
}

// Adds the allowance for the task's AwayLimit. A task that is not running yet may be the
// replacement of a preempted task, so it gets a cost above the limit and is never chosen.
void AgentVictims::take_away_limit(const Occupant& member) {
  const TaskRecord& task = record_of(m_, member.task);
  if (!task.info->away) return;
  const AwayLimit& limit = *task.info->away;
  const std::int64_t most = limit.away_max;
  const AwayGroup& group = m_.preemption->frameworks[task.framework].groups[limit.group];
  take_allowance({.name = limit.group, .framework = task.framework}, most - group.away(),
                 member.present ? 1 : most + 1);
}

std::uint32_t AgentVictims::healthy_instances(Slot framework, const Text& service) {
  const auto [counts, is_new] = healthy_.try_emplace(framework);
  if (is_new) {
    m_.tasks.for_each(m_.frameworks[framework].tasks, [&, &by_name = counts->second](Slot task) {
      const std::string_view name = m_.tasks[task].name.view();
      if (is_healthy_instance(m_, task)) ++by_name[name.substr(0, name.find('.'))];
    });
  }
  return counts->second[service.view()];
}

// For an instance of a service, sets `level.harm` and adds the allowance for the service's
// `at_least`. Preempting an unhealthy instance does no harm, and does not count against `at_least`.
void AgentVictims::weigh_service(const Unit& unit, VictimLevel& level) {
  for (const Occupant* const member : members_of(unit)) {
    if (is_job_part(member->task)) return;
    const TaskRecord& task = m_.tasks[member->task];
    const DeclaredService* const service =
        declared_service(m_.frameworks[task.framework], task.name.view());
    if (service == nullptr) return;
    if (!is_healthy_instance(m_, member->task)) continue;
    const std::uint32_t healthy = healthy_instances(task.framework, service->name);
    level.harm = 1 + service->instances - std::min(healthy, service->instances);
    if (service->at_least == 0) continue;
    take_allowance({.name = service->name, .framework = task.framework},
                   std::int64_t{healthy} - service->at_least, 1);
  }
}

Int128 AgentVictims::lost_work(const Quantities& amounts, Time launched) const {
  Int128 share = 0;
  for (std::size_t i = 0; i < kKnownNames; ++i) {
    share = std::max(share, Int128{amounts.get(static_cast<KnownName>(i)).milli} * weights_[i]);
  }
  return share * ((now_ - launched) / microseconds(1));
}

// Adds the task's built-in executor to the problem and returns its index. Returns kNoExecutor if
// there is none. A custom executor is not added, because it can keep running without tasks and so
// frees nothing.
std::uint32_t AgentVictims::add_executor(const Occupant& member,
                                         const Claim::RoleClaim& role_claim) {
  const TaskRecord& task = record_of(m_, member.task);
  const Ref<ExecutorInfo>& executor = task.info->executor;
  if (!executor || executor->custom) return VictimProblem::kNoExecutor;
  const auto known = std::ranges::find_if(executors_, [&](const TaskRecord* other) {
    return other->framework == task.framework && other->info->executor->name == executor->name;
  });
  const auto index = static_cast<std::uint32_t>(known - executors_.begin());
  if (known != executors_.end()) return index;
  executors_.push_back(&task);
  VictimProblem::Effect effect = problem_.next_effect();
  room_.add_contributions(member.role, executor->resources, problem_.gives);
  take_guarantees(role_claim, executor->resources.ordinary(),
                  room_.reclaims_loan() && role_claim.borrows ? room_.lacking() : Quantities{});
  effect.takes_end = static_cast<std::uint32_t>(problem_.takes.size());
  problem_.executors.push_back({room_.tasks_of(task.framework, *executor), effect});
  return index;
}

// Adds to the problem what the candidate would free and which allowances it would use. Returns
// false if preempting it would not help.
bool AgentVictims::add_amounts(const Unit& unit, const Claim::RoleClaim& role_claim,
                               VictimProblem::Candidate& candidate) {
  const Occupant& first = *members_[unit.begin];
  if (!first.plain) candidate.executor = add_executor(first, role_claim);
  candidate.effect = problem_.next_effect();
  Quantities ordinary = first.amounts;
  if (first.plain) {
    room_.add_contributions(first, problem_.gives);
    const auto given = std::span(problem_.gives).subspan(candidate.effect.gives_begin);
    if (std::ranges::count(given, 0) == std::ssize(given) &&
        (problem_.test == nullptr || !helps_beyond_sums(first)))
      return false;
    candidate.lost_work = lost_work(first.amounts, first.launched);
  } else {
    Resources freed;
    for (const Occupant* const member : members_of(unit)) {
      freed += resources_of(*member);
      candidate.lost_work += lost_work(resources_of(*member).scalars(), member->launched);
      take_away_limit(*member);
    }
    room_.add_contributions(first.role, freed, problem_.gives);
    ordinary = freed.ordinary();
  }
  if (m_.has_services) weigh_service(unit, candidate.level);
  take_guarantees(role_claim, ordinary, unit.loan ? ordinary : Quantities{});
  candidate.effect.takes_end = static_cast<std::uint32_t>(problem_.takes.size());
  return true;
}

// Returns the policy's rank for a candidate. A task group gets the highest rank among its tasks
// that have the priority `priority`.
Ref<Rank> AgentVictims::rank_of(const Unit& unit, Priority priority) {
  Ref<Rank> highest;
  for (const Occupant* const member : members_of(unit)) {
    if (member->priority != priority) continue;
    const TaskRecord& task = record_of(m_, member->task);
    const Rank rank = allocator_.rank_victim({.name = task.name,
                                              .role = member->role,
                                              .framework = m_.frameworks[task.framework].info->name,
                                              .resources = *task.info->resources,
                                              .priority = priority,
                                              .run_time = now_ - member->launched},
                                             m_.agents[room_.agent()].id);
    if (!highest || *highest < rank) highest = make_ref(rank);
  }
  return highest;
}

// Adds the task `first`, or its group, as a candidate if the shape may preempt it. Priorities above
// `most` are skipped, because they cannot beat the best plan so far.
void AgentVictims::add_candidate(const Occupant& first, Priority most) {
  Unit unit{.begin = static_cast<std::uint32_t>(members_.size())};
  if (!list_members(first)) return;
  unit.end = static_cast<std::uint32_t>(members_.size());
  VictimProblem::Candidate candidate{.level = {first.priority, unit.end - unit.begin}};
  const Claim::RoleClaim& role_claim = claim_.on(first.role);
  for (const Occupant* const member : members_of(unit)) {
    candidate.level.priority = std::max(candidate.level.priority, member->priority);
    unit.loan = unit.loan || (room_.reclaims_loan() && role_claim.borrows &&
                              !member->amounts.min(claim_.lent()).empty());
  }
  const Priority priority = candidate.level.priority;
  if (priority > most || (priority >= waiting_.priority() && !unit.loan)) return;
  if (!add_amounts(unit, role_claim, candidate)) return;
  if (allocator_.ranks_victims()) candidate.level.rank = rank_of(unit, priority);
  problem_.candidates.push_back(std::move(candidate));
  units_.push_back(unit);
}

void AgentVictims::build_problem(Priority most) {
  units_.clear();
  members_.clear();
  scalars_.clear();
  allowances_.clear();
  executors_.clear();
  problem_.needs.clear();
  problem_.allowances.clear();
  problem_.candidates.clear();
  problem_.executors.clear();
  problem_.gives.clear();
  problem_.takes.clear();
  for (const AgentRoom::Need& need : room_.needs()) problem_.needs.push_back(need.amount);
  if (!may_be_enough(most)) return;
  for (const Occupant& occupant : m_.preemption->occupants.on(room_.agent())) {
    if (occupant.standing == Occupant::Standing::Staying && occupant.priority <= most)
      add_candidate(occupant, most);
  }
  const DemandShape& shape = waiting_.shape();
  if (problem_.test == nullptr || shape.ports > 0 || !shape.resources.simple()) return;
  for (const Occupant* const member : members_) {
    scalars_.push_back(resources_of(*member).filter(
        [](const Resource& one) { return one.kind == ValueKind::Scalar; }));
  }
}

std::optional<Resources> AgentVictims::copy_after(std::span<const std::uint32_t> units) const {
  Resources freed;
  RoleSums by_role;
  std::vector<std::uint32_t> ended(executors_.size());
  for (const std::uint32_t unit : units) {
    const std::uint32_t executor = problem_.candidates[unit].executor;
    for (std::uint32_t i = units_[unit].begin; i < units_[unit].end; ++i) {
      const Occupant* const member = members_[i];
      Resources own = scalars_.empty() ? resources_of(*member) : scalars_[i];
      if (executor != VictimProblem::kNoExecutor &&
          ++ended[executor] == problem_.executors[executor].tasks)
        own += executors_[executor]->info->executor->resources;
      freed += own;
      if (!claim_.shortages().empty()) by_role.add(member->role, own.ordinary());
    }
  }
  return room_.copy_with(freed, by_role);
}

std::pair<PreemptionWaitReason, Text> AgentVictims::wait_reason() const {
  std::vector<std::int64_t> left = problem_.needs;
  for (std::size_t i = 0; i < problem_.gives.size(); ++i)
    left[i % left.size()] -= problem_.gives[i];
  std::pair<PreemptionWaitReason, Text> closest{PreemptionWaitReason::TooLittle, {}};
  for (std::size_t i = 0; i < left.size(); ++i) {
    if (left[i] <= 0) continue;
    if (room_.needs()[i].shortage == nullptr) return closest;
    const Text& role = room_.needs()[i].shortage->role;
    return {role.empty() ? PreemptionWaitReason::Headroom : PreemptionWaitReason::Limit, role};
  }
  left = problem_.allowances;
  for (const auto& [index, amount] : problem_.takes) {
    if ((left[index] -= amount) >= 0) continue;
    const bool of_role = allowances_[index].framework == kNoSlot;
    const auto found = of_role ? PreemptionWaitReason::Guarantee : PreemptionWaitReason::AwayLimit;
    if (found > closest.first) closest = {found, allowances_[index].name};
  }
  return closest;
}

std::optional<PreemptionPlan> AgentVictims::choose(const VictimCost* to_beat,
                                                   std::uint32_t& steps) {
  Priority most = room_.reclaims_loan() ? kPriorityMax : waiting_.priority() - 1;
  if (to_beat != nullptr) most = std::min(most, to_beat->levels.front().priority);
  // First choose by amounts alone, which is usually enough. Only if the best choice does not yield
  // the right cards or disks, search again and test each set of victims.
  const std::uint32_t steps_max = steps;
  problem_.test = nullptr;
  build_problem(most);
  auto victims = choice_.choose(problem_, to_beat, steps);
  std::optional<Resources> copy = victims ? copy_after(victims->candidates) : std::nullopt;
  if (victims && !copy) {
    steps = steps_max;
    problem_.test = this;
    build_problem(most);
    victims = choice_.choose(problem_, to_beat, steps);
    if (victims) copy = copy_after(victims->candidates);
  }
  if (!victims || !copy) return std::nullopt;
  PreemptionPlan plan{.agent = room_.agent(),
                      .copy = *std::move(copy),
                      .offers = room_.offers(),
                      .cost = std::move(victims->cost)};
  for (const std::uint32_t chosen : victims->candidates) {
    for (const Occupant* const member : members_of(units_[chosen]))
      plan.victims.push_back({member->task, units_[chosen].loan});
  }
  return plan;
}

}  // namespace meseta::master
