#include "engine/loop/event_queue.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <new>
#include <span>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/prefetch.hpp"

namespace meseta {

namespace {

// The bounds of `run_max_`, which is the size of the largest bucket that is appended to the run.
// `run_max_` is halved by each spill(), and otherwise grows by a quarter with each appended bucket.
constexpr std::size_t kRunMin = 32;
constexpr std::size_t kRunMax = 2048;
static_assert(std::has_single_bit(kRunMax));

// spill() is never called while `late_` has at most this many entries.
constexpr std::size_t kLateMin = 64;
// Buckets are appended to the run when it has fewer entries left than this.
constexpr std::size_t kRefillBelow = 32;
static_assert(kRefillBelow <= kRunMin);
// The number of chunks in one allocation. They take just under 128 KiB, a size that memory
// allocators reuse.
constexpr std::size_t kSlabChunks = 63;

constexpr std::uint64_t kSignBit = std::uint64_t{1} << 63U;

// Converts the entry's time to an unsigned key that sorts in the same order.
std::uint64_t key_of(const QueueEntry& entry) {
  return static_cast<std::uint64_t>(entry.at.ns) ^ kSignBit;
}

Time time_of(std::uint64_t key) { return {static_cast<std::int64_t>(key ^ kSignBit)}; }

// Sorts the entries approximately, with a stable counting sort from `from` into `to`. Both spans
// have the same size, at most kRunMax. The sort uses only the highest bits in which the keys
// differ, enough to give about one value for each entry. So afterwards mostly neighbors remain to
// be swapped.
void counting_sort(std::span<const QueueEntry> from, std::span<QueueEntry> to,
                   std::uint64_t differ) {
  const int bits = static_cast<int>(std::bit_width(differ));
  const int shift = std::max(bits - static_cast<int>(std::bit_width(from.size() - 1)), 0);
  const std::uint64_t places = std::uint64_t{1} << static_cast<unsigned>(bits - shift);
  const auto place_of = [&](const QueueEntry& entry) {
    return key_of(entry) >> static_cast<unsigned>(shift) & (places - 1);
  };

  std::array<std::uint32_t, kRunMax> starts;
  std::fill_n(starts.begin(), places, 0);
  for (const QueueEntry& entry : from) ++starts[place_of(entry)];
  std::uint32_t start = 0;
  for (std::uint64_t i = 0; i < places; ++i) start += std::exchange(starts[i], start);
  for (const QueueEntry& entry : from) to[starts[place_of(entry)]++] = entry;
}

// Sorts the entries with an insertion sort, which is fast if they are nearly sorted. If that takes
// too many moves, falls back to std::sort.
void insertion_sort(std::span<QueueEntry> entries) {
  std::size_t effort_left = 16 * entries.size();
  for (std::size_t i = 1; i < entries.size(); ++i) {
    if (!pops_before(entries[i], entries[i - 1])) continue;
    const QueueEntry moved = entries[i];
    std::size_t hole = i;
    do {
      entries[hole] = entries[hole - 1];
      --hole;
    } while (hole > 0 && pops_before(moved, entries[hole - 1]));
    entries[hole] = moved;
    if (effort_left < i - hole) {
      std::sort(entries.begin(), entries.end(), pops_before);
      return;
    }
    effort_left -= i - hole;
  }
}

}  // namespace

struct EventQueue::Chunk {
  Chunk* next;
  std::uint64_t padding[3];  // Aligns `entries`, so that no entry spans two cache lines.
  QueueEntry entries[kChunkEntries];
};

EventQueue::EventQueue()
    : run_max_(kRunMin), buckets_(std::make_unique_for_overwrite<Bucket[]>(kLevels * kDigits)) {
  run_.reserve(kRunMax);
  scratch_.reserve(kRunMax);
}

EventQueue::~EventQueue() {
  for (Chunk* const slab : slabs_) ::operator delete (slab, std::align_val_t{kCacheLine});
}

void EventQueue::push(const QueueEntry& entry) {
  const std::uint64_t key = key_of(entry);
  CHECK(now_ <= key);
  CHECK(entry.at < kTimeMax);
  ++size_;
  next_ = std::min(next_, entry.at);
  if (key >= limit_) {
    push_to_bucket(entry, key);
  } else {
    push_near(entry);
  }
  if (watch_ != nullptr) watch_->pushed(entry.at);
}

QueueEntry EventQueue::pop() {
  CHECK(size_ > 0);
  if (run_head_ == run_.size() && late_.empty()) refill_run();
  QueueEntry entry;
  if (late_is_first()) {
    entry = late_.front();
    late_.pop();
  } else {
    entry = run_[run_head_++];
  }
  --size_;
  if (run_head_ == run_.size() && late_.empty()) {
    // Do not call refill_run() here. It could move `base_` past the times of entries that the
    // handler of this event is about to push.
    next_ = size_ == 0 ? kTimeMax : time_of(bucket_at(first_place()).first);
  } else {
    if (run_.size() - run_head_ < kRefillBelow && occupied_levels_ != 0) refill_run();
    next_ = first().at;
  }
  now_ = key_of(entry);
  if (watch_ != nullptr) watch_->popped(entry.at);
  return entry;
}

std::size_t EventQueue::bytes() const {
  const std::size_t entries = run_.capacity() + scratch_.capacity() + late_.capacity();
  return entries * sizeof(QueueEntry) + slabs_.size() * kSlabChunks * sizeof(Chunk) +
         kLevels * kDigits * sizeof(Bucket);
}

void EventQueue::push_to_bucket(const QueueEntry& entry, std::uint64_t key) {
  const unsigned level = static_cast<unsigned>(std::bit_width((key ^ base_) | 1U) - 1) / kDigitBits;
  const unsigned digit = (key >> (level * kDigitBits)) % kDigits;
  Bucket& bucket = bucket_at({level, digit});
  std::uint64_t& word = occupied_[level][digit / 64];
  const std::uint64_t bit = std::uint64_t{1} << (digit % 64);
  if ((word & bit) == 0) {
    word |= bit;
    occupied_levels_ |= 1U << level;
    Chunk* const chunk = take_chunk();
    bucket = {.head = chunk, .tail = chunk, .first = key, .differing_bits = 0, .count = 0};
  }
  const std::uint32_t place = bucket.count % kChunkEntries;
  if (place == 0 && bucket.count > 0) bucket.tail = bucket.tail->next = take_chunk();
  bucket.tail->entries[place] = entry;
  bucket.differing_bits |= key ^ bucket.first;
  // `first` is the earliest key, not the key that arrived first.
  bucket.first = std::min(bucket.first, key);
  ++bucket.count;
}

void EventQueue::push_near(const QueueEntry& entry) {
  const bool always_few = limit_ == UINT64_MAX;
  if (!always_few && (run_head_ == run_.size() || pops_before(run_.back(), entry))) {
    // Drop the popped entries instead of growing the vector. Otherwise it would grow without limit
    // when entries are appended as fast as they are popped.
    if (run_.size() == run_.capacity() && run_head_ * 2 >= run_.size()) drop_popped();
    run_.push_back(entry);
    return;
  }
  late_.push(entry);
  if (late_.size() > std::max(kLateMin, run_.size() - run_head_)) spill();
}

// Moves all entries of `run_` and `late_` back into buckets. This costs about as much as pushing
// them did.
void EventQueue::spill() {
  for (; run_head_ < run_.size(); ++run_head_) {
    push_to_bucket(run_[run_head_], key_of(run_[run_head_]));
  }
  for (const QueueEntry& entry : late_.entries()) push_to_bucket(entry, key_of(entry));
  late_.clear();
  limit_ = base_;
  run_max_ = std::max(run_max_ / 2, kRunMin);
  spilled_ = true;
}

// Appends the earliest buckets to the run. A bucket that is too large is distributed to lower
// levels instead, but only once no entry is before it. The reason is that distributing advances
// `base_`, which must not pass the time of the entry that is popped next.
void EventQueue::refill_run() {
  if (run_head_ * 2 >= run_.size()) drop_popped();
  while (run_.size() - run_head_ < kRefillBelow && occupied_levels_ != 0) {
    const bool drained = run_head_ == run_.size() && late_.empty();
    const Place place = first_place();
    const Bucket& first = bucket_at(place);
    if (first.count <= run_max_ || first.differing_bits == 0) {
      append_to_run(take_bucket(place));
    } else if (drained) {
      distribute(take_bucket(place));
    } else {
      break;
    }
  }
}

void EventQueue::drop_popped() {
  run_.erase(run_.begin(), run_.begin() + static_cast<std::ptrdiff_t>(run_head_));
  run_head_ = 0;
}

EventQueue::Place EventQueue::first_place() const {
  const auto level = static_cast<unsigned>(std::countr_zero(occupied_levels_));
  const auto& words = occupied_[level];
  const auto word = std::find_if(words.begin(), words.end(), [](auto w) { return w != 0; });
  return {level, static_cast<unsigned>((word - words.begin()) * 64 + std::countr_zero(*word))};
}

EventQueue::Bucket EventQueue::take_bucket(Place place) {
  auto& words = occupied_[place.level];
  words[place.digit / 64] &= ~(std::uint64_t{1} << (place.digit % 64));
  if (std::all_of(words.begin(), words.end(), [](auto w) { return w == 0; })) {
    occupied_levels_ &= ~(1U << place.level);
  }
  return bucket_at(place);
}

// Calls `visit(first, last)` for each chunk of a bucket and frees the chunks.
template <class Visit>
void EventQueue::drain(const Bucket& bucket, Visit visit) {
  std::size_t left = bucket.count;
  for (Chunk* chunk = bucket.head; left > 0;) {
    const std::size_t count = std::min<std::size_t>(left, kChunkEntries);
    left -= count;
    Chunk* const next = left > 0 ? chunk->next : nullptr;
    // Prefetch the next chunk, as the processor only predicts consecutive addresses.
    prefetch_lines(next, 4 * kCacheLine);
    visit(chunk->entries, chunk->entries + count);
    release_chunk(chunk);
    chunk = next;
  }
}

void EventQueue::append_to_run(const Bucket& bucket) {
  if (!spilled_) run_max_ = std::min(run_max_ + run_max_ / 4, kRunMax);
  spilled_ = false;
  const std::size_t before = run_.size();
  drain(bucket, [&](const QueueEntry* first, const QueueEntry* last) {
    run_.insert(run_.end(), first, last);
  });
  const auto loaded = std::span(run_).subspan(before);
  if (!std::is_sorted(loaded.begin(), loaded.end(), pops_before)) {
    if (bucket.differing_bits != 0 && loaded.size() > 16) {
      scratch_.assign(loaded.begin(), loaded.end());
      counting_sort(scratch_, loaded, bucket.differing_bits);
    }
    insertion_sort(loaded);
  }
  limit_ = key_of(run_.back()) + 1;
}

// Distributes the entries of a bucket to lower levels. The new `base_` is the bucket's common
// prefix: the digits above the highest digit in which any two of its keys differ.
void EventQueue::distribute(const Bucket& bucket) {
  const auto level = static_cast<unsigned>(std::bit_width(bucket.differing_bits) - 1) / kDigitBits;
  const unsigned bits = (level + 1) * kDigitBits;
  base_ = bits < 64 ? bucket.first >> bits << bits : 0;
  drain(bucket, [&](const QueueEntry* first, const QueueEntry* last) {
    for (; first != last; ++first) push_to_bucket(*first, key_of(*first));
  });
}

EventQueue::Chunk* EventQueue::take_chunk() {
  if (free_ == nullptr) {
    auto* const slab = static_cast<Chunk*>(
        ::operator new (kSlabChunks * sizeof(Chunk), std::align_val_t{kCacheLine}));
    slabs_.push_back(slab);
    for (std::size_t i = kSlabChunks; i > 0; --i) release_chunk(slab + i - 1);
  }
  return std::exchange(free_, free_->next);
}

void EventQueue::release_chunk(Chunk* chunk) {
  chunk->next = free_;
  free_ = chunk;
}

}  // namespace meseta
