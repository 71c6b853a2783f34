#include "model/workload/node_capacity.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/int128.hpp"

namespace meseta {

Need Need::of(const Demand& demand) {
  return {.cpus = demand.resources.cpus().milli,
          .mem = demand.resources.mem().milli,
          .disk = demand.resources.disk().milli,
          .cards = demand.cards,
          .card_milli = demand.card_milli,
          .models = demand.models};
}

bool Need::accepts(const Text& model) const {
  return cards == 0 || models.empty() || std::binary_search(models.begin(), models.end(), model);
}

NodeCapacity NodeCapacity::of(const Resources& resources) {
  const Resources plain = resources.simple() ? resources : resources.unreserved().non_revocable();
  return {plain.cpus().milli, plain.mem().milli, plain.disk().milli, plain.cards()};
}

void NodeCapacity::add(const NodeCapacity& other) {
  cpus += other.cpus;
  mem += other.mem;
  disk += other.disk;
  cards.add(other.cards);
}

void NodeCapacity::subtract(const NodeCapacity& other) {
  cpus -= other.cpus;
  mem -= other.mem;
  disk -= other.disk;
  cards.subtract(other.cards);
}

std::uint32_t NodeCapacity::copies(const Need& need, std::uint32_t most) const {
  if (cpus < need.cpus || mem < need.mem || disk < need.disk) return 0;
  std::int64_t count = most;
  // Multiply before dividing, because division is slow and most resources do not lower the count.
  if (Int128{count} * need.cpus > cpus) count = cpus / need.cpus;
  if (Int128{count} * need.mem > mem) count = mem / need.mem;
  if (Int128{count} * need.disk > disk) count = disk / need.disk;
  if (need.cards == 0) return static_cast<std::uint32_t>(count);
  std::uint32_t found = 0;
  for (Cards left = cards; found < count; ++found) {
    const std::optional<Cards> taken = left.tightest(need.cards, need.card_milli);
    if (!taken) break;
    left.subtract(*taken);
  }
  return found;
}

NodeCapacity NodeCapacity::take(const Need& need, std::uint32_t tasks, std::vector<Cards>& each) {
  NodeCapacity taken{.cpus = need.cpus * tasks, .mem = need.mem * tasks, .disk = need.disk * tasks};
  subtract(taken);
  for (std::uint32_t task = 0; need.cards > 0 && task < tasks; ++task) {
    const std::optional<Cards> chosen = cards.tightest(need.cards, need.card_milli);
    CHECK(chosen.has_value());
    cards.subtract(*chosen);
    taken.cards.add(*chosen);
    each.push_back(*chosen);
  }
  return taken;
}

Obstacle NodeCapacity::lack(const Need& need) const {
  const std::int64_t tasks = std::int64_t{copies(need, UINT32_MAX)} + 1;
  if (need.cpus > 0 && cpus / need.cpus < tasks) return Obstacle::NoCpus;
  if (need.mem > 0 && mem / need.mem < tasks) return Obstacle::NoMem;
  if (need.disk > 0 && disk / need.disk < tasks) return Obstacle::NoOther;
  return Obstacle::NoGpuCard;
}

Resources times(const Resources& one, std::uint32_t tasks) {
  Resources all;
  Resources doubled = one;
  for (; tasks > 0; tasks /= 2) {
    if (tasks % 2 == 1) all.add(doubled);
    if (tasks > 1) doubled.add(Resources(doubled));
  }
  return all;
}

Ref<Resources> with_cards(Resources resources, const Cards& cards) {
  if (!cards.empty()) {
    Resource gpus = Resource::of(KnownName::Gpus, cards.total());
    gpus.cards = cards;
    resources.add(gpus);
  }
  return make_ref(std::move(resources));
}

}  // namespace meseta
