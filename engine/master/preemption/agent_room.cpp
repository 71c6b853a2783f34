#include "engine/master/preemption/agent_room.hpp"

#include <algorithm>

#include "engine/demand/copy.hpp"
#include "engine/master/job_parts.hpp"

namespace meseta::master {

namespace {

// Returns the reserved amounts in `usable` that any shape would use before unreserved resources.
// Entries with a volume or a disk source are excluded.
Quantities common_reserved(const Resources& usable) {
  if (usable.simple()) return {};
  return usable.filter([](const Resource& one) { return one.reserved() && !one.disk; }).scalars();
}

std::int64_t count_ports(const Ranges& ports) {
  return static_cast<std::int64_t>(std::min<std::uint64_t>(ports.count(), UINT32_MAX));
}

}  // namespace

AgentRoom::AgentRoom(State& m, const WaitingShape& waiting, Claim& claim, Time& wake, Time now)
    : m_(m),
      waiting_(waiting),
      claim_(claim),
      wake_(wake),
      now_(now),
      allocator_(*m.allocator),
      named_ports_(waiting.shape().resources.ports()) {}

// Returns true if the offer, which was made to `role`, may be rescinded for the waiting shape. An
// offer that was not made for a demand has no priority, so only a guarantee can protect it.
bool AgentRoom::may_rescind(const OfferRecord& offer, const Text& role) {
  const FrameworkId holder = m_.frameworks[offer.framework].id;
  if (const Time end =
          offer.made + timeout_for(m_.options.externals, holder, m_.options.preemption.hold);
      offer.copies > 0 && offer.from_preemption && now_ < end) {
    wake_ = std::min(wake_, end);
    return false;
  }
  const Claim::RoleClaim& role_claim = claim_.on(role);
  for (const Claim::Guarantee& guarantee : role_claim.guarantees) {
    if ((guarantee.used - guarantee.amounts).min(guarantee.amounts).empty() &&
        !(guarantee.amounts - guarantee.used).min(offer.resources.ordinary()).empty())
      return false;
  }
  if ((offer.copies == 0 && !offer.for_replacement) || role_claim.borrows) return true;
  const auto own = offer.priority == kNoPriority ? std::nullopt : std::optional(offer.priority);
  const RolePriorities priorities = m_.allocator->quotas().priorities(role);
  return priorities.effective(own, m_.frameworks[offer.framework].info->priority) <
         waiting_.priority();
}

std::uint32_t AgentRoom::tasks_of(Slot framework, const ExecutorInfo& executor) const {
  return static_cast<std::uint32_t>(
      std::ranges::count_if(m_.preemption->occupants.on(agent_), [&](const Occupant& occupant) {
        if (occupant.plain || occupant.standing == Occupant::Standing::Leaving) return false;
        const TaskRecord& task = record_of(m_, occupant.task);
        return task.framework == framework && task.info->executor &&
               task.info->executor->name == executor.name;
      }));
}

const Resources* AgentRoom::free_on(Slot agent) {
  const AgentRecord& record = m_.agents[agent];
  return record.state == AgentState::Registered ? allocator_.free(waiting_, record.id) : nullptr;
}

bool AgentRoom::measure(Slot agent) {
  agent_ = agent;
  const AgentRecord& record = m_.agents[agent];
  const Resources* const free = free_on(agent);
  if (free == nullptr) return false;
  if (const std::optional<Time> until = allocator_.refused_until(waiting_, record.id)) {
    wake_ = std::min(wake_, *until + Duration{1});
    return false;
  }
  available_ = *free;
  if (m_.preemption->occupants.leaving_by_agent().contains(agent)) {
    for (const Occupant& occupant : m_.preemption->occupants.on(agent)) {
      if (occupant.standing == Occupant::Standing::Leaving)
        available_ += *record_of(m_, occupant.task).info->resources;
    }
    for_each<&ExecutorRecord::of_agent>(m_.executors, record.executors, [&](Slot slot) {
      const ExecutorRecord& executor = m_.executors[slot];
      if (!executor.info->custom && tasks_of(executor.framework, *executor.info) == 0)
        available_ += executor.info->resources;
    });
  }
  if (!claim_.shortages().empty()) rescinded_ = {};
  offers_.clear();
  for_each<&OfferRecord::of_agent>(m_.offers, record.offers, [&](OfferTable::Number number) {
    const OfferRecord& offer = m_.offers[number];
    const Text& role = m_.frameworks[offer.framework].roles[offer.role];
    if (!may_rescind(offer, role)) return;
    offers_.push_back(number);
    available_ += offer.resources;
    if (!claim_.shortages().empty()) rescinded_.add(role, offer.resources.ordinary());
  });
  for (const Hold& hold : allocator_.holds(record.id)) {
    const Resources awaited = hold.wanted - hold.collected;
    if (!hold.shape || !available_.contains(awaited)) return false;
    available_ -= awaited;
  }
  available_ = allocator_.usable(waiting_, available_);
  list_needs();
  return true;
}

void AgentRoom::list_port_needs() {
  if (waiting_.shape().ports == 0 && named_ports_.empty()) return;
  const Ranges free = available_.ports();
  Ranges taken = named_ports_;
  taken.subtract(free);
  const std::int64_t named = count_ports(taken);
  const std::int64_t all = count_ports(named_ports_) + waiting_.shape().ports - count_ports(free);
  if (named > 0) needs_.push_back({Need::Kind::NamedPorts, KnownName::Ports, named});
  if (all > named) needs_.push_back({Need::Kind::Ports, KnownName::Ports, all});
}

void AgentRoom::list_needs() {
  needs_.clear();
  lacking_ = missing_ = waiting_.shape().resources.scalars() - available_.scalars();
  missing_.for_each([&](const ResourceName& name, Quantity amount) {
    needs_.push_back({Need::Kind::Scalar, name, amount.milli});
  });
  list_port_needs();
  for (const Claim::Shortage& shortage : claim_.shortages()) {
    const Quantities reserved =
        common_reserved(available_) - common_reserved(waiting_.shape().resources);
    const Quantities left = shortage.amounts - rescinded_.of(shortage.role) - reserved;
    left.for_each([&](const ResourceName& name, Quantity amount) {
      needs_.push_back({Need::Kind::Shortage, name, amount.milli, &shortage});
    });
    if (shortage.role.empty()) lacking_ = lacking_.max(left);
  }
  reclaims_loan_ = !lacking_.min(claim_.lent()).empty();
}

std::int64_t AgentRoom::ports_for(const Need& need, const Resources& freed) const {
  if (freed.simple()) return 0;
  Ranges ports = freed.ports();
  const std::int64_t all = count_ports(ports);
  if (need.kind == Need::Kind::Ports) return all;
  ports.subtract(named_ports_);
  return all - count_ports(ports);
}

void AgentRoom::add_contributions(const Text& role, const Resources& freed,
                                  std::vector<std::int64_t>& gives) const {
  const Resources usable = allocator_.usable(waiting_, freed);
  for (const Need& need : needs_) {
    std::int64_t given = 0;
    if (need.kind == Need::Kind::Scalar) {
      given = usable.scalars().get(need.name).milli;
    } else if (need.kind == Need::Kind::Shortage) {
      given = common_reserved(usable).get(need.name).milli;
      if (lies_within(role, need.shortage->role)) given += freed.ordinary().get(need.name).milli;
    } else {
      given = ports_for(need, usable);
    }
    gives.push_back(std::min(given, need.amount));
  }
}

void AgentRoom::add_contributions(const Occupant& plain, std::vector<std::int64_t>& gives) const {
  for (const Need& need : needs_) {
    std::int64_t given = 0;
    if (need.kind == Need::Kind::Ports || need.kind == Need::Kind::NamedPorts) {
      given = ports_for(need, *record_of(m_, plain.task).info->resources);
    } else if (need.kind == Need::Kind::Scalar || lies_within(plain.role, need.shortage->role)) {
      given = plain.amounts.get(need.name).milli;
    }
    gives.push_back(std::min(given, need.amount));
  }
}

// The needs assume that freed reserved resources are used in place of unreserved ones. Only the
// actual copy shows whether they are, so the shortages are checked again here.
std::optional<Resources> AgentRoom::copy_with(const Resources& freed,
                                              const RoleSums& by_role) const {
  std::optional<Resources> copy =
      copy_of(waiting_.shape(), available_ + allocator_.usable(waiting_, freed), allocator_.turn());
  if (!copy) return std::nullopt;
  for (const auto& [role, amounts] : claim_.shortages()) {
    const Quantities replaced = waiting_.shape().resources.ordinary() - copy->ordinary();
    const Quantities left = amounts - rescinded_.of(role) - by_role.of(role) - replaced;
    if (!left.min(copy->ordinary()).empty()) return std::nullopt;
  }
  return copy;
}

}  // namespace meseta::master
