// TaskEnds is the queue of the times at which tasks will end by themselves.
//
// Nearly every running task has an entry, so an entry takes only 8 bytes instead of the 32 bytes of
// an EventQueue entry. To achieve this, time is divided into spans of 2^32 ns, about 4 s, and an
// entry stores only its time within the span and the task's slot. The entries of future spans are
// collected unsorted. They are sorted when their span becomes the current span, and entries added
// to the current span after that go into a heap.
//
// Entries are ordered by (time, slot). A new entry must not be earlier than the last popped entry.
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
  // Returns the time of the earliest entry, or kTimeMax if the queue is empty.
  [[nodiscard]] Time next() const { return next_; }
  // Removes the earliest entry and returns its slot. The queue must not be empty.
  std::uint32_t pop();

  // Returns the slot that will probably be popped after `others` other entries, if that is known.
  // The result is only a guess, for prefetching.
  [[nodiscard]] std::optional<std::uint32_t> peek(std::size_t others) const {
    if (others >= sorted_.size()) return std::nullopt;
    return static_cast<std::uint32_t>(sorted_[sorted_.size() - 1 - others]);
  }

 private:
  using Entries = std::vector<std::uint64_t>;

  struct Span {
    // A deque is used because it grows without leaving freed buffers behind.
    std::deque<std::uint64_t> entries;
    std::uint64_t first = UINT64_MAX;
  };

  std::int64_t span_ = -1;  // The current span, which contains the last popped entry.
  Entries sorted_;          // The sorted entries of the current span, latest first.
  Entries heap_;            // The entries that were added to the current span after it was sorted.
  std::map<std::int64_t, Span> later_;
  // The span that the last add() used. It is cached because the tasks of a job often end in the
  // same span.
  std::map<std::int64_t, Span>::iterator added_ = later_.end();
  Time next_ = kTimeMax;
};

}  // namespace meseta
