// SlotIndex is a hash table that finds the slot of a record by its key. The key is stored only in
// the record itself.
//
// The table uses open addressing with eight-byte entries, which hold the slot and a tag: 32 bits of
// the key's hash. So a search usually reads one entry and the wanted record, and almost never a
// record with another key. Like Lookup, the table cannot be iterated, because no decision may
// depend on the order of hashes.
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

  // Returns the tag for a key with this hash. All bits of `hash` must be well mixed.
  static Tag tag(std::uint64_t hash) { return static_cast<Tag>(hash >> 32U); }

  // Returns the slot that has this tag and for which `is_it(slot)` is true, or kNone if there is
  // none.
  template <class IsIt>
  [[nodiscard]] Slot find(Tag tag, IsIt is_it) const {
    if (entries_.empty()) return kNone;
    for (std::size_t at = tag & mask();; at = (at + 1) & mask()) {
      const Entry& entry = entries_[at];
      if (entry.slot == kNone || (entry.tag == tag && is_it(entry.slot))) return entry.slot;
    }
  }
  // Returns the first slot with this tag, which is probably the slot that find() will return. This
  // reads no record.
  [[nodiscard]] Slot guess(Tag tag) const {
    return find(tag, [](Slot) { return true; });
  }
  // Prefetches the table entry that find() and guess() read first.
  void prefetch(Tag tag) const {
    if (!entries_.empty()) __builtin_prefetch(&entries_[tag & mask()]);
  }

  // Adds a slot under the tag of its record's key. The key must not be in the index yet.
  void insert(Tag tag, Slot slot);
  // Removes a slot, which must be in the index under this tag.
  void erase(Tag tag, Slot slot);

  [[nodiscard]] std::size_t size() const { return size_; }

 private:
  struct Entry {
    Slot slot = kNone;
    Tag tag = 0;  // The low bits of the tag give the entry's preferred position in the table.
  };

  [[nodiscard]] std::size_t mask() const { return entries_.size() - 1; }
  void put(Entry entry);
  void grow();

  // The hash table. Its size is a power of two, and at most 2/3 of its entries are in use.
  std::vector<Entry> entries_;
  std::size_t size_ = 0;
};

}  // namespace meseta
