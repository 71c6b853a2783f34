// SlotIndex is a hash table that finds the slot of a record by its key, which the record holds.
//
// It is open-addressed with eight-byte entries: the slot and half of the key's hash. So a search
// touches one entry and the record, and almost never a record with another key. Like Lookup it
// cannot be iterated, as no decision may depend on the order of hashes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/check.hpp"

namespace meseta {

class SlotIndex {
 public:
  using Slot = std::uint32_t;
  using Tag = std::uint32_t;
  static constexpr Slot kNone = UINT32_MAX;

  // All bits of the hash must be mixed.
  static Tag tag(std::uint64_t hash) { return static_cast<Tag>(hash >> 32U); }

  // The slot with this tag for which `is_it(slot)` holds, or kNone.
  template <class IsIt>
  [[nodiscard]] Slot find(Tag tag, IsIt is_it) const {
    if (entries_.empty()) return kNone;
    for (std::size_t at = tag & mask();; at = (at + 1) & mask()) {
      const Entry& entry = entries_[at];
      if (entry.slot == kNone || (entry.tag == tag && is_it(entry.slot))) return entry.slot;
    }
  }
  // The slot that find() will probably return. Reads no record.
  [[nodiscard]] Slot guess(Tag tag) const {
    return find(tag, [](Slot) { return true; });
  }
  // Loads the memory that find() and guess() read first.
  void prefetch(Tag tag) const {
    if (!entries_.empty()) __builtin_prefetch(&entries_[tag & mask()]);
  }

  // The key must not be in the index.
  void insert(Tag tag, Slot slot);
  // The slot must be in the index.
  void erase(Tag tag, Slot slot);

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  struct Entry {
    Slot slot = kNone;
    Tag tag = 0;  // The low bits are the entry's preferred position.
  };

  [[nodiscard]] std::size_t mask() const { return entries_.size() - 1; }
  void put(Entry entry);
  void grow();

  std::vector<Entry> entries_;  // The size is a power of two. At most 2/3 are in use.
  std::size_t size_ = 0;
};

}  // namespace meseta
