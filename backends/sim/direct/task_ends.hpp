// TaskEnds is the queue of the times at which tasks will end by themselves.
//
// Nearly each running task has an entry, so an entry has 8 bytes, and not the 32 of an EventQueue.
// Time is cut into spans of 2^32 ns, about 4 s. An entry is its time within the span, and its slot.
// Those of a later span are only collected. They are sorted when that span has the next end, and
// what is added to it from then on goes into a heap.
//
// The order is (time, slot). A new entry must not be earlier than the last popped entry.
#pragma once

#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "engine/base/time.hpp"

namespace meseta {

class TaskEnds {
 public:
  TaskEnds() = default;
  TaskEnds(const TaskEnds&) = delete;
  TaskEnds& operator=(const TaskEnds&) = delete;

  void add(Time at, std::uint32_t slot);
  // kTimeMax if there is none.
  [[nodiscard]] Time next() const { return next_; }
  // Returns the slot of the first entry. There must be one.
  std::uint32_t pop();

  // The slot that will probably be popped after so many others. For prefetching only.
  [[nodiscard]] std::optional<std::uint32_t> ahead(std::size_t others) const {
    if (others >= sorted_.size()) return std::nullopt;
    return static_cast<std::uint32_t>(sorted_[sorted_.size() - 1 - others]);
  }

 private:
  using Entries = std::vector<std::uint64_t>;

  struct Span {
    std::deque<std::uint64_t> entries;  // It grows without leaving free memory behind.
    std::uint64_t first = UINT64_MAX;
  };

  std::int64_t span_ = -1;  // Of the last entry that was popped.
  Entries sorted_;          // Of that span, the latest first.
  Entries heap_;            // Of that span, too.
  std::map<std::int64_t, Span> later_;
  // The span of the latest add(). The tasks of a job often end in the same span.
  std::map<std::int64_t, Span>::iterator added_ = later_.end();
  Time next_ = kTimeMax;
};

}  // namespace meseta
