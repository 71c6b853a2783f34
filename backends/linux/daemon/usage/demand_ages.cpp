#include "backends/linux/daemon/usage/demand_ages.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/event/messages.hpp"

namespace meseta {

void DemandAges::Shape::set_count(std::uint32_t wanted, std::optional<Time> now) {
  constexpr std::size_t kTimesMax = 100'000;
  if (wanted > count && copies.size() < kTimesMax) {
    copies.push_back({now, wanted - count});
  } else if (wanted > count) {
    copies.back() = {std::nullopt, copies.back().count + wanted - count};
  }
  while (count > wanted) {
    const std::uint32_t taken = std::min(count - wanted, copies.front().count);
    count -= taken;
    copies.front().count -= taken;
    if (copies.front().count == 0) copies.pop_front();
  }
  count = wanted;
}

void DemandAges::set_session(FrameworkId framework, SessionId session, bool is_new) {
  if (const auto known = frameworks_.find(framework); known != frameworks_.end()) {
    if (known->second.session == session) return;
    sessions_.erase(known->second.session);
    frameworks_.erase(known);
  }
  if (!session.valid()) return;
  frameworks_[framework] = {.session = session, .is_new = is_new};
  sessions_[session] = framework;
}

void DemandAges::handled(const Handled& what, std::span<const Want> wants) {
  group_ = nullptr;
  if (what.event.kind() == kind_of<RequestOffers>) {
    set_demand(what.event.session, what.event.as<RequestOffers>().demand, what.now);
  }
  for (const Want& want : wants) {
    if (want.verb != Want::Verb::Send || want.body.kind() != kind_of<Offers>) continue;
    for (const Offer& offer : want.body.as<Offers>().offers) {
      if (!offer.shape.empty()) offers_.emplace_hint(offers_.end(), offer.id, offer.shape);
    }
  }
}

void DemandAges::set_demand(SessionId session, const RoleDemand& demand, Time now) {
  const FrameworkId* const id = sessions_.find(session);
  if (id == nullptr) return;
  FrameworkDemand& asker = frameworks_[*id];
  // If the role had no shapes before, it was getting ordinary offers. These tasks may already have
  // been waiting for such offers, so their times are unknown.
  const auto known = asker.roles.find(demand.role);
  const bool dated = known == asker.roles.end() ? asker.is_new : !known->second.empty();
  Shapes& shapes = asker.roles[demand.role];
  Shapes before = std::exchange(shapes, {});
  for (const CountedShape& one : demand.shapes) {
    shapes.insert(before.extract(one.shape->name));
    Shape& shape = shapes[one.shape->name];
    shape.each = one.shape->resources.scalars();
    shape.set_count(one.count, dated ? std::optional(now) : std::nullopt);
  }
}

// Returns the shape that the task's offer was made for, or null if that cannot be determined. For
// example, an Accept that a rate limit has delayed is carried out during another event, which names
// no offers.
DemandAges::Shape* DemandAges::offered_shape(const Event& event, const TaskInfo& task,
                                             Shapes& shapes) const {
  if (event.kind() != kind_of<Accept>) return nullptr;
  std::vector<Shape*> offered;
  for (const OfferId id : event.as<Accept>().offers) {
    const auto offer = offers_.find(id);
    const auto shape = offer == offers_.end() ? shapes.end() : shapes.find(offer->second);
    if (shape == shapes.end() || shape->second.count == 0) continue;
    if (std::count(offered.begin(), offered.end(), &shape->second) == 0)
      offered.push_back(&shape->second);
  }
  if (offered.size() > 1) {
    const Quantities needs = task.resources->scalars();
    std::erase_if(offered, [&](const Shape* shape) { return shape->each != needs; });
  }
  return offered.size() == 1 ? offered.front() : nullptr;
}

std::optional<Time> DemandAges::take(const Event& event, FrameworkId framework, const Text& role,
                                     const TaskInfo& task) {
  if (task.group && task.group == group_) return latest_;
  group_ = task.group;
  latest_.reset();
  const auto asker = frameworks_.find(framework);
  if (asker == frameworks_.end() || !asker->second.roles.contains(role)) return latest_;
  Shapes& shapes = asker->second.roles[role];
  if (Shape* const shape = offered_shape(event, task, shapes)) {
    latest_ = shape->copies.front().since;
    shape->set_count(shape->count - 1, std::nullopt);
    return latest_;
  }
  for (auto& [name, shape] : shapes) {
    if (shape.count > 0) shape.copies = {{std::nullopt, shape.count}};
  }
  return latest_;
}

void DemandAges::forget_answered(const OfferTable& offers) {
  std::erase_if(offers_, [&](const auto& one) { return offers.find(one.first) == kNoSlot; });
}

std::uint64_t DemandAges::waiting() const {
  std::uint64_t sum = 0;
  for (const auto& [id, asker] : frameworks_) {
    for (const auto& [role, shapes] : asker.roles) {
      for (const auto& [name, shape] : shapes) sum += shape.count;
    }
  }
  return sum;
}

}  // namespace meseta
