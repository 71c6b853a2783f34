#include "engine/demand/copy.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace meseta {

namespace {

// Returns true if the entry has no special property except perhaps a reservation, so that any task
// of a suitable role can use it.
bool is_common(const Resource& entry) {
  return !entry.revocable && !entry.shared && !entry.disk && entry.provider.empty();
}

template <class Values>
Values intersection(const Values& a, const Values& b) {
  Values only_a = a;
  only_a.subtract(b);
  Values both = a;
  both.subtract(only_a);
  return both;
}

std::optional<Cards> cards_for(const Cards& free, Quantity gpus, std::uint32_t cards) {
  if (cards > 0) return free.tightest(cards, static_cast<std::uint32_t>(gpus.milli / cards));
  const auto part = static_cast<std::uint32_t>(gpus.milli % Cards::kMilliMax);
  std::optional<Cards> wholes =
      free.tightest(static_cast<std::uint32_t>(gpus.milli / Cards::kMilliMax), Cards::kMilliMax);
  if (!wholes || part == 0) return wholes;
  Cards others = free;
  others.subtract(*wholes);
  std::optional<Cards> all = others.tightest(1, part);
  if (all) all->add(*wholes);
  return all;
}

// Returns `count` numbers from `free`. The selection starts at a position that advances with
// `turn`, and wraps around to the lowest free number.
Ranges pick_numbers(const Ranges& free, std::uint64_t count, std::uint64_t turn) {
  const std::uint64_t first = free.list().front().begin;
  const std::uint64_t span = free.list().back().end - first;
  const std::uint64_t start = first + (span == UINT64_MAX ? 0 : turn * count % (span + 1));
  Ranges later = intersection(free, Ranges({{start, UINT64_MAX}}));
  Ranges earlier = free;
  earlier.subtract(later);
  std::vector<Range> taken;
  for (const Ranges* const part : {&later, &earlier}) {
    for (auto range = part->list().begin(); count > 0 && range != part->list().end(); ++range) {
      const std::uint64_t more = std::min(count - 1, range->end - range->begin);
      taken.push_back({range->begin, range->begin + more});
      count -= more + 1;
    }
  }
  return Ranges(std::move(taken));
}

// Assembles one copy of a shape by taking its resources, one after another, from an agent's free
// resources.
class Cutter {
 public:
  explicit Cutter(const Resources& free) : left_(free) {}

  bool take(Resource wanted, std::uint32_t cards) {
    if (wanted.name.is(KnownName::Gpus)) return take_gpus(wanted, cards);
    if (wanted.reserved() || !is_common(wanted)) {
      if (!left_.contains(Resources(wanted))) return false;
      keep(wanted);
      return true;
    }
    for (Resource part : sources(wanted)) {
      part.scalar = std::min(part.scalar, wanted.scalar);
      part.ranges = intersection(wanted.ranges, part.ranges);
      part.set = intersection(wanted.set, part.set);
      wanted.scalar -= part.scalar;
      wanted.ranges.subtract(part.ranges);
      wanted.set.subtract(part.set);
      keep(part);
    }
    return wanted.empty();
  }

  bool take_ports(std::uint64_t count, std::uint64_t turn) {
    // Use privileged ports such as 443 only as a last resort, because a later task may ask for
    // exactly these ports.
    for (const bool system : {false, true}) {
      if (count == 0) return true;
      for (Resource part : sources(Resource::of(KnownName::Ports, Ranges()))) {
        if (!system) part.ranges.subtract(Ranges({{0, kSystemPortMax}}));
        const std::uint64_t some = std::min(count, part.ranges.count());
        if (some == 0) continue;
        part.ranges = pick_numbers(part.ranges, some, turn);
        count -= some;
        keep(part);
      }
    }
    return count == 0;
  }

  [[nodiscard]] const Resources& taken() const { return taken_; }

 private:
  // Returns the remaining free entries from which `wanted` can be taken, with the reserved entries
  // first.
  [[nodiscard]] std::vector<Resource> sources(const Resource& wanted) const {
    const bool exact = wanted.reserved() || !is_common(wanted);
    std::vector<Resource> found;
    left_.for_each([&](const Resource& entry) {
      if (entry.name != wanted.name || entry.kind != wanted.kind) return;
      if (exact ? entry.compare_identity(wanted) != 0 : !is_common(entry)) return;
      found.insert(entry.reserved() ? found.begin() : found.end(), entry);
    });
    return found;
  }

  // Takes the GPUs for one task. All cards of a task must come from a single resource entry.
  bool take_gpus(const Resource& wanted, std::uint32_t cards) {
    for (Resource part : sources(wanted)) {
      if (part.scalar < wanted.scalar) continue;
      if (!part.cards.empty()) {
        std::optional<Cards> chosen = cards_for(part.cards, wanted.scalar, cards);
        if (!chosen || chosen->total() != wanted.scalar) continue;
        part.cards = *std::move(chosen);
      }
      part.scalar = wanted.scalar;
      keep(part);
      return true;
    }
    return false;
  }

  void keep(const Resource& part) {
    const Resources one(part);
    left_ -= one;
    taken_ += one;
  }

  Resources left_;
  Resources taken_;
};

// A fast form of copy_of() for agents without reserved or revocable resources, where each amount
// has only one possible source.
std::optional<Resources> simple_copy(const DemandShape& shape, const Resources& free) {
  const Resources& wanted = shape.resources;
  const Quantity gpus = wanted.gpus();
  if (gpus == Quantity{} || free.cards().empty()) {
    return free.contains(wanted) ? std::optional(wanted) : std::nullopt;
  }
  if (!free.contains(wanted.scalars())) return std::nullopt;
  std::optional<Cards> chosen = cards_for(free.cards(), gpus, shape.cards);
  if (!chosen) return std::nullopt;
  Resources copy = wanted.shrink_to(KnownName::Gpus, {});
  copy.add(Resource::of(*std::move(chosen)));
  return free.contains(copy) ? std::optional(std::move(copy)) : std::nullopt;
}

}  // namespace

std::optional<Resources> copy_of(const DemandShape& shape, const Resources& free,
                                 std::uint64_t turn) {
  if (shape.ports == 0 && shape.resources.simple() &&
      (free.simple() || (free.reserved().empty() && free.revocable().empty()))) {
    return simple_copy(shape, free);
  }
  if (!free.contains(quantities_of(shape))) return std::nullopt;
  Cutter cutter(free);
  bool fits = true;
  // Take the shape's reserved entries first. They must match exactly, and an unreserved entry of
  // the shape could otherwise use up the reservation.
  for (const bool exact : {true, false}) {
    shape.resources.for_each([&](const Resource& entry) {
      if (exact == entry.reserved()) fits = fits && cutter.take(entry, shape.cards);
    });
  }
  if (!fits || !cutter.take_ports(shape.ports, turn)) return std::nullopt;
  return cutter.taken();
}

Quantities quantities_of(const DemandShape& shape) {
  Quantities amounts = shape.resources.quantities();
  const Quantity ports = amounts.get(KnownName::Ports) + Quantity::whole(shape.ports);
  amounts.set(KnownName::Ports, std::min(ports, kQuantityMax));
  return amounts;
}

}  // namespace meseta
