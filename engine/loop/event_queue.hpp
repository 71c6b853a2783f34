// EventQueue is the priority queue of the loop's events.
//
// Entries are popped exactly in the order of (at, number), where the caller chooses unique numbers.
// The queue is monotone: no new entry may be earlier than the last popped entry. This lets the
// queue be faster than a heap. Entries cannot be removed, so the loop ignores a stale timer when it
// is popped.
//
//        now           limit                                                         time
//     ----|-------------|---------------------------------------------------------->
//          run and late   buckets of level 0 | of level 1      | of level 2       ...
//          (in order)     (each one value of a digit of 8 bits, in order of arrival)
//
// Entries before `limit` are in a sorted array, called the run, or in a small queue called `late`.
// A new entry before `limit` is appended to the run if it belongs at the end, and otherwise goes to
// `late`.
//
// Entries from `limit` on are in buckets. To find an entry's bucket, its time is compared with
// `base` in digits of 8 bits. The highest digit that differs gives the level, and the entry's value
// in that digit gives the bucket within the level. So all entries of a level come before the
// entries of the next level, and the buckets of a level are in time order.
//
// When the run gets short, the first bucket is sorted and appended to the run. A large bucket with
// several different times is not appended. It waits until no entry is before it. Then `base` moves
// to the start of that bucket, and the bucket's entries are distributed to lower levels.
//
// If `late` grows longer than the run, the entries of both go back to buckets, and from then on
// even smaller buckets are distributed instead of appended. Initially `limit` is after all entries,
// so a queue that never gets long uses only `late`.
//
// So an entry is copied only a few times, usually to the end of an array, whereas a heap loads each
// of its levels from memory. The table shows the nanoseconds for one pop and one push, as
// EventQueue / std::priority_queue. They were measured by bench/event_queue.cpp (g++ 12 -O3, one of
// 2 vCPUs of an idle EPYC; compare the ratios only):
//
//     pending                     1,000    100,000  1,000,000  5,000,000
//     exponential               32 / 41   15 / 116   22 / 903  24 / 1504
//     bimodal (1 ms, a day)     15 / 39    18 / 98   22 / 761  25 / 1359
//     equal distances            9 / 29     9 / 82   18 / 772  20 / 1575
//     equal instants             8 / 33     9 / 48   13 / 135   11 / 129
//     as recorded from c2m      25 / 45    23 / 77   26 / 147          -
//
// The queue takes 33 bytes for each entry that is pending at the peak, or twice as much if all
// entries have the same time, plus at most 2 MB. The memory is kept for reuse until the queue is
// destroyed.
//
// Invariants: The times in the run and in `late` are before `limit`. The times in buckets are at or
// after both `limit` and `base`. The run is sorted. No entry is earlier than the last popped entry.
// The entries of a bucket are earlier than the entries of later buckets, and are stored in the
// order of their arrival.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <vector>

#include "engine/loop/queue_entry.hpp"
#include "engine/loop/queue_watch.hpp"
#include "engine/loop/small_queue.hpp"

namespace meseta {

class EventQueue {
 public:
  EventQueue();
  EventQueue(const EventQueue&) = delete;
  EventQueue& operator=(const EventQueue&) = delete;
  ~EventQueue();

  // Adds an entry, which must not be earlier than the last popped entry.
  void push(const QueueEntry& entry);

  // Returns entries that will probably be popped soon, roughly in order. Use this only for
  // prefetching.
  [[nodiscard]] std::span<const QueueEntry> upcoming() const {
    if (late_.size() >= kLateMany || run_.empty()) return late_.entries();
    return std::span(run_).subspan(run_head_);
  }

  // Returns the time of the first entry, or kTimeMax if the queue is empty.
  [[nodiscard]] Time next() const { return next_; }

  // Removes and returns the first entry. The queue must not be empty.
  QueueEntry pop();

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] bool empty() const { return size_ == 0; }

  // Sets the observer that is told about each push and pop. Null removes the observer.
  void watch(QueueWatch* watch) { watch_ = watch; }
  // Returns the number of bytes that the queue has allocated.
  [[nodiscard]] std::size_t bytes() const;

 private:
  static constexpr unsigned kDigitBits = 8;
  static constexpr unsigned kLevels = 64 / kDigitBits;
  static constexpr unsigned kDigits = 1U << kDigitBits;
  static constexpr unsigned kChunkEntries = 64;
  // If `late_` has at least this many entries, upcoming() assumes that most of the next entries are
  // in `late_`.
  static constexpr std::size_t kLateMany = 24;

  struct Chunk;

  struct Place {
    unsigned level;
    unsigned digit;
  };
  // The entries of a bucket are stored in a linked list of chunks. All chunks except the last are
  // full.
  struct Bucket {
    Chunk* head;
    Chunk* tail;
    std::uint64_t first;  // The smallest key in the bucket.
    std::uint64_t
        differing_bits;  // A mask of the bits in which the bucket's keys differ from each other.
    std::uint32_t count;
  };

  // Returns the earliest entry. `run_` or `late_` must have an entry that is not popped yet.
  [[nodiscard]] const QueueEntry& first() const {
    return late_is_first() ? late_.front() : run_[run_head_];
  }
  [[nodiscard]] bool late_is_first() const {
    if (late_.empty()) return false;
    return run_head_ == run_.size() || pops_before(late_.front(), run_[run_head_]);
  }
  void push_to_bucket(const QueueEntry& entry, std::uint64_t key);
  void push_near(const QueueEntry& entry);
  void spill();
  void refill_run();
  void drop_popped();
  [[nodiscard]] Place first_place() const;
  Bucket& bucket_at(Place place) { return buckets_[place.level * kDigits + place.digit]; }
  Bucket take_bucket(Place place);
  template <class Visit>
  void drain(const Bucket& bucket, Visit visit);
  void append_to_run(const Bucket& bucket);
  void distribute(const Bucket& bucket);
  Chunk* take_chunk();
  void release_chunk(Chunk* chunk);

  Time next_ = kTimeMax;
  // The time of the last popped entry, converted to an unsigned key by key_of().
  std::uint64_t now_ = 0;
  std::uint64_t base_ = 0;
  std::uint64_t limit_ = UINT64_MAX;
  std::size_t size_ = 0;
  std::vector<QueueEntry> run_;
  std::size_t run_head_ = 0;  // The entries in `run_` before this index have been popped.
  SmallQueue late_;
  // The largest bucket that is appended to `run_`. Larger buckets are distributed to lower levels.
  std::size_t run_max_;
  // True if spill() has moved entries back to buckets since a bucket was last appended to `run_`.
  bool spilled_ = false;
  std::vector<QueueEntry> scratch_;
  // All buckets of all levels. A bucket is uninitialized until it gets an entry, which `occupied_`
  // records.
  std::unique_ptr<Bucket[]> buckets_;
  // One bit for each bucket, which is set if the bucket has entries.
  std::array<std::array<std::uint64_t, kDigits / 64>, kLevels> occupied_{};
  // One bit for each level, which is set if the level has entries.
  std::uint32_t occupied_levels_ = 0;
  QueueWatch* watch_ = nullptr;
  Chunk* free_ = nullptr;
  std::vector<Chunk*> slabs_;
};

}  // namespace meseta
