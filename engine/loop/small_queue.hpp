// SmallQueue is a priority queue that is fastest with about a hundred entries.
//
// While the queue is small, its entries are kept sorted, so that the caller can prefetch for the
// next entries. A new entry shifts either the entries before it or the entries after it, whichever
// are fewer. When the queue grows larger, it is used as a binary heap, which needs no conversion
// because a sorted array is a valid heap. It is sorted again when few entries are left.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

#include "engine/loop/queue_entry.hpp"

namespace meseta {

class SmallQueue {
 public:
  void push(const QueueEntry& entry);

  // Returns the earliest entry. The queue must not be empty.
  [[nodiscard]] const QueueEntry& front() const { return entries_[head_]; }
  void pop();

  // Returns all entries, with the earliest one first. The other entries are sorted only while the
  // queue is small.
  [[nodiscard]] std::span<const QueueEntry> entries() const {
    return std::span(entries_).subspan(head_);
  }
  void clear();

  [[nodiscard]] std::size_t size() const { return entries_.size() - head_; }
  [[nodiscard]] bool empty() const { return entries_.empty(); }
  [[nodiscard]] std::size_t capacity() const { return entries_.capacity(); }

 private:
  void insert_in_order(const QueueEntry& entry);
  void drop_popped();

  // The entries, including popped entries before `head_`. The vector is cleared when all entries
  // have been popped.
  std::vector<QueueEntry> entries_;
  // The entries before this index have been popped. Always 0 while `is_heap_` is true.
  std::size_t head_ = 0;
  bool is_heap_ = false;
};

}  // namespace meseta
