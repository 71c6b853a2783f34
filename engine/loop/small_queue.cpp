#include "engine/loop/small_queue.hpp"

#include <algorithm>

namespace meseta {

namespace {

constexpr std::size_t kInOrderMax = 128;  // With more entries than this, the queue becomes a heap.
constexpr std::size_t kHeapMin = 64;      // A heap that shrinks to this size is sorted again.
// Popped entries are erased when there are this many, so that the vector stays small enough for the
// CPU cache.
constexpr std::size_t kPoppedMax = 128;

}  // namespace

void SmallQueue::push(const QueueEntry& entry) {
  if (!is_heap_ && size() < kInOrderMax) return insert_in_order(entry);
  if (!is_heap_) {
    drop_popped();
    is_heap_ = true;
  }
  entries_.push_back(entry);
  std::push_heap(entries_.begin(), entries_.end(), pops_after);
}

void SmallQueue::drop_popped() {
  entries_.erase(entries_.begin(), entries_.begin() + static_cast<std::ptrdiff_t>(head_));
  head_ = 0;
}

// A new entry usually belongs near one of the two ends, so the search for its position starts at
// the nearer end.
void SmallQueue::insert_in_order(const QueueEntry& entry) {
  if (head_ >= kPoppedMax) drop_popped();
  if (head_ > 0 && pops_before(entry, entries_[(head_ + entries_.size()) / 2])) {
    std::size_t place = --head_;
    for (; pops_before(entries_[place + 1], entry); ++place) entries_[place] = entries_[place + 1];
    entries_[place] = entry;
    return;
  }
  entries_.push_back(entry);
  std::size_t place = entries_.size() - 1;
  for (; place > head_ && pops_before(entry, entries_[place - 1]); --place) {
    entries_[place] = entries_[place - 1];
  }
  entries_[place] = entry;
}

void SmallQueue::pop() {
  if (!is_heap_) {
    if (++head_ == entries_.size()) clear();
    return;
  }
  std::pop_heap(entries_.begin(), entries_.end(), pops_after);
  entries_.pop_back();
  if (entries_.size() > kHeapMin) return;
  std::sort(entries_.begin(), entries_.end(), pops_before);
  is_heap_ = false;
}

void SmallQueue::clear() {
  entries_.clear();
  head_ = 0;
  is_heap_ = false;
}

}  // namespace meseta
