#include "planning/questions/room.hpp"

#include <algorithm>
#include <optional>

#include "engine/demand/copy.hpp"

namespace meseta::cli::planning {

namespace {

// Tasks take the cards with the least that is enough, and stay with them until one is full.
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

}  // namespace

RoomCounter::RoomCounter(const ClusterState& state, const Packing& packing, std::uint32_t shape)
    : state_(state),
      packing_(packing),
      shape_(state.shapes[shape]),
      role_(state.tenants[shape_.tenant].role),
      needs_(shape_.needs.resources.list()),
      large_enough_(state.scenario.cluster.size()),
      sums_(Resourcewise + 2 * needs_.size()) {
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

std::int64_t RoomCounter::copies(const Resource& need, const Resources& free) const {
  if (need.kind != ValueKind::Scalar) return free.to_unreserved().contains(Resources(need)) ? 1 : 0;
  if (!need.name.is(KnownName::Gpus)) return free.total(need.name).milli / need.scalar.milli;
  const std::uint32_t cards = shape_.needs.cards;
  const auto milli = static_cast<std::uint32_t>(need.scalar.milli / cards);
  if (free.simple()) return copies_on_cards(free.cards(), cards, milli);
  // A task takes all its cards from one reservation, or from none.
  std::int64_t sum = 0;
  free.for_each([&](const Resource& entry) { sum += copies_on_cards(entry.cards, cards, milli); });
  return sum;
}

RoomCounter::Counts RoomCounter::count(std::uint32_t agent) const {
  Counts counts(sums_.size());
  if (!packing_.open(agent) || !state_.suits(shape_, agent)) return counts;
  counts[Suitable] = 1;
  if (!large_enough_[state_.agents[agent].of_class]) return counts;
  counts[LargeEnough] = 1;
  const Resources free = usable_by(packing_.free(agent), role_);
  counts[Fitting] = INT64_MAX;
  for (std::size_t i = 0; i < needs_.size(); ++i) {
    counts[Resourcewise + 2 * i] = copies(needs_[i], free);
    counts[Fitting] = std::min(counts[Fitting], counts[Resourcewise + 2 * i]);
  }
  if (free.simple()) return counts;
  const Resources reserved = free.reserved();
  for (std::size_t i = 0; i < needs_.size(); ++i) {
    counts[Resourcewise + 2 * i + 1] = std::min(counts[Fitting], copies(needs_[i], reserved));
  }
  return counts;
}

// Reservations count for a quota whether they are used or not, so tasks get them in addition.
void RoomCounter::add_quota_bounds(const Counts& sums, Room& room) const {
  const QuotaBooks::Allowance allowed = packing_.books().allowance(shape_.tenant);
  const auto add = [&](const char* name, const Limits& limits, bool for_each_task) {
    std::optional<std::int64_t> least;
    for (std::size_t i = 0; i < needs_.size(); ++i) {
      const Quantity most = limits.get(needs_[i].name);
      const Quantity need = needs_[i].scalar;
      if (most == Limits::kUnlimited || need == Quantity{}) continue;
      if (for_each_task && need <= most) continue;
      const std::int64_t tasks = sums[Resourcewise + 2 * i + 1] + most.milli / need.milli;
      least = std::min(least.value_or(tasks), tasks);
    }
    if (least) room.bounds.push_back({name, static_cast<std::uint64_t>(*least)});
  };
  add("quota-limit", allowed.by_limit, false);
  add("quota-guarantee", allowed.by_guarantees, false);
  add("max-offer", packing_.max_offer(), true);
}

Room RoomCounter::room() const {
  Counts sums = sums_;
  for (const std::uint32_t agent : packing_.changed()) {
    const Counts counts = count(agent);
    for (std::size_t i = 0; i < sums.size(); ++i) sums[i] += counts[i] - of_agent_[agent][i];
  }
  Room room{.tasks = static_cast<std::uint64_t>(sums[Fitting])};
  for (std::size_t i = 0; i < needs_.size(); ++i) {
    room.bounds.push_back({std::string(needs_[i].name.view()),
                           static_cast<std::uint64_t>(sums[Resourcewise + 2 * i])});
  }
  room.limit = std::ranges::min(room.bounds, {}, &Room::Bound::tasks).name;
  add_quota_bounds(sums, room);
  for (const Room::Bound& bound : room.bounds) {
    if (bound.tasks >= room.tasks) continue;
    room.tasks = bound.tasks;
    room.limit = bound.name;
  }
  if (sums[LargeEnough] == 0) room.limit = sums[Suitable] == 0 ? "no-agent" : "too-large";
  return room;
}

}  // namespace meseta::cli::planning
