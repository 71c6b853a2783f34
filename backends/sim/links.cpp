#include "backends/sim/links.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

namespace {

std::uint64_t key(Place from, Place to) { return (std::uint64_t{from.value} << 32U) | to.value; }

}  // namespace

void Links::cut(Place from, Place to) {
  ++cuts_;
  ++one_way_[key(from, to)];
}

void Links::mend(Place from, Place to) {
  std::uint32_t* const count = one_way_.find(key(from, to));
  CHECK(count != nullptr);
  --cuts_;
  if (--*count == 0) one_way_.erase(key(from, to));
}

void Links::increment(Counts& counts, Place place) {
  CHECK(place != kQuorum);
  if (place.value >= counts.size()) counts.resize(place.value + 1);
  ++cuts_;
  ++counts[place.value];
}

void Links::decrement(Counts& counts, Place place) {
  CHECK(contains(counts, place));
  --cuts_;
  --counts[place.value];
}

void Links::isolate(Place place, Way way) {
  if ((way & In) != 0) increment(inbound_cuts_, place);
  if ((way & Out) != 0) increment(outbound_cuts_, place);
}

void Links::rejoin(Place place, Way way) {
  if ((way & In) != 0) decrement(inbound_cuts_, place);
  if ((way & Out) != 0) decrement(outbound_cuts_, place);
}

void Links::set_apart(Place place) { increment(isolated_, place); }

void Links::take_in(Place place) { decrement(isolated_, place); }

void Links::split(std::uint32_t number, std::vector<Place> places) {
  std::sort(places.begin(), places.end());
  splits_.push_back({number, std::move(places)});
  ++cuts_;
}

void Links::unite(std::uint32_t number) {
  cuts_ -= std::erase_if(splits_, [number](const Split& split) { return split.number == number; });
}

bool Links::passes_somewhere(Place from, Place to) const {
  if (from == to) return true;
  if (contains(outbound_cuts_, from) || contains(inbound_cuts_, to) ||
      one_way_.contains(key(from, to)))
    return false;
  if (from != kQuorum && to != kQuorum && (contains(isolated_, from) || contains(isolated_, to))) {
    return false;
  }
  return std::all_of(splits_.begin(), splits_.end(), [&](const Split& split) {
    const auto holds = [&](Place place) {
      return std::binary_search(split.places.begin(), split.places.end(), place);
    };
    return holds(from) == holds(to);
  });
}

}  // namespace meseta
