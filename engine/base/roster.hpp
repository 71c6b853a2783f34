// Roster lists the records of a table that belong to one owner, in the order in which they were
// added.
//
// Millions of records are added and removed, so removing one record must not touch any other. The
// entry of a removed record therefore stays in the list as a dead entry. Dead entries are dropped
// when a member is added while most entries are dead, or when no member is left. The table supplies
// `alive(entry)`, which recognizes a dead entry even after its slot is reused, because the slot's
// generation has changed. Adding and removing take amortized constant time. Each entry, dead or
// alive, takes eight bytes.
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

  // Records that one member has been removed. The member's entry must count as dead before the next
  // call to this roster.
  void drop() {
    CHECK(size_ > 0);
    if (--size_ == 0) entries_.clear();
  }

  // Calls `visit(slot)` for each member, in the order in which they were added. `visit` may remove
  // the member that it is called with.
  template <class Alive, class Visit>
  void for_each(Alive alive, Visit visit) const {
    for (std::size_t i = 0; i < entries_.size(); ++i) {
      if (alive(entries_[i])) visit(entries_[i].slot);
    }
  }

  // Returns all entries in the order in which they were added, including the entries of removed
  // members.
  [[nodiscard]] const std::vector<Entry>& entries() const { return entries_; }

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }

 private:
  // Up to this many dead entries are never worth a cleanup.
  static constexpr std::size_t kDeadMin = 8;
  // Below this size the vector grows by doubling, which wastes little memory. Larger rosters grow
  // by an eighth.
  static constexpr std::size_t kDoubledMax = 128;

  std::vector<Entry> entries_;
  std::uint32_t size_ = 0;
};

}  // namespace meseta
