#include "engine/allocator/client_demand.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/demand/validation.hpp"

namespace meseta {

// Tries the index `guess` first, because a shape usually has the same index as in the previous
// demand.
ShapeEntry* ClientDemand::find(const Text& name, std::size_t guess) {
  if (guess < shapes_.size() && shapes_[guess].shape->name == name) return &shapes_[guess];
  if (guess == 0 && shapes_.size() <= 1) return nullptr;
  if (places_.empty()) {
    for (std::uint32_t i = 0; i < shapes_.size(); ++i) places_.insert(shapes_[i].shape->name, i);
  }
  const std::uint32_t* const place = places_.find(name);
  return place == nullptr ? nullptr : &shapes_[*place];
}

Result<void> ClientDemand::set(const RoleDemand& demand, TextMatchers& matchers) {
  next_shapes_.clear();
  for (std::size_t i = 0; i < demand.shapes.size(); ++i) {
    const auto& [shape, count] = demand.shapes[i];
    ShapeEntry& entry = next_shapes_.emplace_back(
        ShapeEntry{.shape = shape, .count = count, .place = static_cast<std::uint32_t>(i)});
    const ShapeEntry* const before = find(shape->name, i);
    if (before != nullptr && before->shape == shape) {
      entry.constraints = before->constraints;
      const bool still = before->stuck == ShapeEntry::Stuck::NoRoom && before->wanted() > 0;
      if (still) entry.stuck = before->stuck;
      continue;
    }
    auto constraints = compile_shape(demand, i, matchers);
    if (!constraints) return std::unexpected(std::move(constraints.error()));
    entry.constraints = *std::move(constraints);
  }
  clear();
  std::swap(shapes_, next_shapes_);
  for (ShapeEntry& entry : shapes_) {
    if (const std::uint32_t* const offered = unlisted_.find(entry.shape->name)) {
      entry.offered = *offered;
      unlisted_.erase(entry.shape->name);
    }
    wanted_ += entry.wanted();
  }
  placement_ = demand.placement;
  offer_copies_max_ = demand.offer_copies_max;
  return {};
}

void ClientDemand::clear() {
  for (const ShapeEntry& entry : shapes_) {
    if (entry.offered > 0) unlisted_.insert(entry.shape->name, entry.offered);
  }
  shapes_.clear();
  if (!places_.empty()) places_.clear();
  wanted_ = 0;
  next_ = 0;
}

bool ClientDemand::rank(const RolePriorities& role, std::optional<Priority> framework) {
  bool any = false;
  bool changed = false;
  for (ShapeEntry& entry : shapes_) {
    const Priority priority = role.effective(entry.shape->priority, framework);
    changed = std::exchange(entry.priority, priority) != priority || changed;
    any = any || priority != 0;
  }
  if (!changed) return any;
  std::sort(shapes_.begin(), shapes_.end(), [](const ShapeEntry& a, const ShapeEntry& b) {
    return a.priority != b.priority ? a.priority > b.priority : a.place < b.place;
  });
  places_.clear();
  next_ = 0;
  return any;
}

ShapeEntry* ClientDemand::next() {
  for (; next_ < shapes_.size(); ++next_) {
    ShapeEntry& entry = shapes_[next_];
    if (entry.wanted() > 0 && entry.stuck == ShapeEntry::Stuck::No) return &entry;
  }
  return nullptr;
}

void ClientDemand::loosen(ShapeEntry& shape) {
  shape.stuck = ShapeEntry::Stuck::No;
  next_ = std::min(next_, static_cast<std::size_t>(&shape - shapes_.data()));
}

void ClientDemand::offer(ShapeEntry& shape, std::uint32_t copies) {
  CHECK(copies <= due(shape));
  open_ += copies;
  shape.offered += copies;
  wanted_ -= copies;
}

void ClientDemand::settle(const SettledCopies& copies) {
  ShapeEntry* const entry = find(copies.shape, 0);
  std::uint32_t* const offered = entry != nullptr ? &entry->offered : unlisted_.find(copies.shape);
  CHECK(offered != nullptr && copies.launched <= copies.offered && copies.offered <= *offered);
  open_ -= copies.offered;
  if (entry == nullptr) {
    if ((*offered -= copies.offered) == 0) unlisted_.erase(copies.shape);
    return;
  }
  const std::uint32_t before = entry->wanted();
  entry->offered -= copies.offered;
  entry->count -= std::min(entry->count, copies.launched);
  wanted_ += entry->wanted() - before;
  if (entry->wanted() > before) loosen(*entry);
}

}  // namespace meseta
