// IdLookup is a hash map whose keys are the ids of agents or frameworks. It is meant for small
// values that do not change.
//
// A master numbers its ids sequentially. So most ids get their own element in an array that is
// indexed by the id's number. Finding an id there takes one comparison, and consecutive ids share a
// cache line. If two ids collide in the array, the displaced id is found in a Lookup, which holds
// all ids.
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
  // Returns the value for `id`, or null if there is none. The pointer is valid until the next
  // insert.
  [[nodiscard]] const Value* find(Id id) const {
    if (!places_.empty()) {
      const Place& place = places_[index_of(id.word())];
      if (place.word == id.word() && place.word != kEmpty) [[likely]] {
        return &place.value;
      }
    }
    return find_displaced(id);
  }
  [[nodiscard]] bool contains(Id id) const { return find(id) != nullptr; }

  // Inserts the id with this value and returns true. If the id is already present, keeps its old
  // value and returns false.
  bool insert(Id id, Value value) {
    if (!all_.insert(id, value).second) return false;
    if (all_.size() > places_.size()) grow();
    places_[index_of(id.word())] = {id.word(), value};
    return true;
  }
  void erase(Id id) {
    if (!all_.erase(id)) return;
    Place& place = places_[index_of(id.word())];
    if (place.word == id.word()) place.word = kEmpty;
  }

 private:
  static constexpr std::uint64_t kEmpty = 0;

  struct Place {
    std::uint64_t word = kEmpty;
    Value value{};
  };

  // Returns the index in `places_` for an id. The ids of each epoch start at a different offset, so
  // that ids from different epochs rarely collide.
  [[nodiscard]] std::size_t index_of(std::uint64_t word) const {
    return (word + (word >> 32U) * 0x9e3779b9U) & mask_;
  }
  [[gnu::noinline]] const Value* find_displaced(Id id) const { return all_.find(id); }
  void grow() {
    const std::vector<Place> before = std::exchange(places_, std::vector<Place>(2 * (mask_ + 1)));
    mask_ = places_.size() - 1;
    for (const Place& place : before) {
      if (place.word != kEmpty) places_[index_of(place.word)] = place;
    }
  }

  // The array for fast lookups, indexed by index_of(). Its size is a power of two.
  std::vector<Place> places_;
  std::size_t mask_ = 0;
  Lookup<Id, Value> all_;
};

}  // namespace meseta
