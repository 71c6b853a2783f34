// IdLookup is a Lookup for the ids of agents or frameworks, with small values that do not change.
//
// A master numbers its ids in sequence. So most of them have a place of their own in an array, at
// their number, where finding them takes one comparison, and neighbours share a cache line. An id
// that has lost its place to another is found in a Lookup, which has all of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"

namespace meseta {

template <class Id, class Value>
class IdLookup {
 public:
  // The value, or nullptr. The pointer is valid until the next insert.
  [[nodiscard]] const Value* find(Id id) const {
    if (!places_.empty()) {
      const Place& place = places_[index_of(id.word())];
      if (place.word == id.word() && place.word != kNobody) [[likely]] {
        return &place.value;
      }
    }
    return find_displaced(id);
  }
  [[nodiscard]] bool contains(Id id) const { return find(id) != nullptr; }

  // Returns whether the id is new. An existing value is not replaced.
  bool insert(Id id, Value value) {
    if (!all_.insert(id, value).second) return false;
    if (all_.size() > places_.size()) grow();
    places_[index_of(id.word())] = {id.word(), value};
    return true;
  }
  void erase(Id id) {
    if (!all_.erase(id)) return;
    Place& place = places_[index_of(id.word())];
    if (place.word == id.word()) place.word = kNobody;
  }

 private:
  static constexpr std::uint64_t kNobody = 0;

  struct Place {
    std::uint64_t word = kNobody;
    Value value{};
  };

  // The ids of each epoch begin at another place.
  [[nodiscard]] std::size_t index_of(std::uint64_t word) const {
    return (word + (word >> 32U) * 0x9e3779b9U) & mask_;
  }
  [[gnu::noinline]] const Value* find_displaced(Id id) const { return all_.find(id); }
  void grow() {
    const std::vector<Place> before = std::exchange(places_, std::vector<Place>(2 * (mask_ + 1)));
    mask_ = places_.size() - 1;
    for (const Place& place : before) {
      if (place.word != kNobody) places_[index_of(place.word)] = place;
    }
  }

  std::vector<Place> places_;  // The size is a power of two.
  std::size_t mask_ = 0;
  Lookup<Id, Value> all_;
};

}  // namespace meseta
