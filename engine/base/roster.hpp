// Roster is the list of a table's records that belong to one owner, in the order of adding.
//
// Records are added and removed by the million, so removing one must not touch another. Its entry
// stays as a dead entry. Dead entries are dropped when one is added and most are dead, or when no
// member is left. The table decides with `alive(entry)`: a reused slot has another generation.
// Adding and removing take constant amortized time. A member takes eight bytes, and so does a dead
// entry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "engine/base/check.hpp"
#include "engine/base/vectors.hpp"

namespace meseta {

class Roster {
 public:
  struct Entry {
    std::uint32_t slot;
    std::uint32_t generation;
  };

  template <class Alive>
  void add(Entry entry, Alive alive) {
    if (entries_.size() > 2 * std::size_t{size_} + kDeadMin) {
      std::erase_if(entries_, [&](const Entry& old) { return !alive(old); });
      CHECK(entries_.size() == size_);
    }
    if (size_ >= kDoubledMax) make_room(entries_, entries_.size() + 1);
    entries_.push_back(entry);
    ++size_;
  }

  // Call this when a member was removed, or will be before the next call.
  void drop() {
    CHECK(size_ > 0);
    if (--size_ == 0) entries_.clear();
  }

  // Calls `visit(slot)` for each member, in order. `visit` may remove the member it is called with.
  template <class Alive, class Visit>
  void for_each(Alive alive, Visit visit) const {
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      if (alive(entries_[i])) visit(entries_[i].slot);
    }
  }

  // All entries in the order of adding, including dead ones.
  [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }

 private:
  static constexpr std::size_t kDeadMin = 8;       // Fewer dead entries are not worth a cleanup.
  static constexpr std::size_t kDoubledMax = 128;  // Smaller rosters waste little by doubling.

  std::vector<Entry> entries_;
  std::uint32_t size_ = 0;
};

}  // namespace meseta
