// RankedAgents is a heap of the candidate agents for one shape of a demand, ordered by the ranks
// that a module's policy gives them.
//
// The heap is kept for a whole allocation run, so that each offer needs only a few calls of the
// policy instead of one call for each agent. After a grant, the agent is added again with its new
// rank. The agent's outdated entry is recognized by its stored free resources, because free
// resources only shrink during a run.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <utility>
#include <vector>

#include "engine/allocator/allocation_policy.hpp"

namespace meseta {

class RankedAgents {
 public:
  struct Entry {
    Rank rank;
    std::int64_t tie = 0;  // Breaks ties between equal ranks. The smallest value comes first.
    std::uint32_t agent = 0;
    Resources free;  // The agent's free resources at the time when it was ranked.
  };

  void reserve(std::size_t more) { entries_.reserve(entries_.size() + more); }
  void push(Entry entry) {
    entries_.push_back(std::move(entry));
    // Call push_heap() only if the new entry must move up. Most entries need not, and push_heap()
    // would still move them out of the vector and back.
    if (entries_.size() > 1 && comes_after(entries_[entries_.size() / 2 - 1], entries_.back())) {
      std::push_heap(entries_.begin(), entries_.end(), comes_after);
    }
  }
  // Removes and returns the best entry. The heap must not be empty.
  Entry pop() {
    std::pop_heap(entries_.begin(), entries_.end(), comes_after);
    Entry first = std::move(entries_.back());
    entries_.pop_back();
    return first;
  }
  // Returns the best entry for which `current(entry)` is true, or null if there is none. All better
  // entries are removed from the heap.
  template <class Current>
  [[nodiscard]] const Entry* first(Current current) {
    while (!entries_.empty() && !current(entries_.front())) pop();
    return entries_.empty() ? nullptr : &entries_.front();
  }

  // The number of leading elements of RunNotes::granted that the heap already reflects.
  std::size_t grants_seen = 0;
  std::int64_t ties = 0;  // The number of entries created so far. Entry::tie is derived from it.

 private:
  static bool comes_after(const Entry& a, const Entry& b) {
    const auto order = a.rank <=> b.rank;
    return order != 0 ? order > 0 : a.tie > b.tie;
  }

  std::vector<Entry> entries_;
};

}  // namespace meseta
