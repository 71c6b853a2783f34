// Bodies allocates the memory for event bodies, with one slab allocator for each event type.
//
// A slab allocates chunks of 64 nodes and reuses nodes through a free list. Chunks are freed only
// with the Bodies object, which must outlive every Body made from it.
#pragma once

#include <cstddef>
#include <memory>
#include <new>
#include <utility>
#include <vector>

#include "engine/event/body.hpp"
#include "engine/event/fields.hpp"

namespace meseta {

template <EventType T>
class Slab {
 public:
  Slab() = default;
  Slab(const Slab&) = delete;
  Slab& operator=(const Slab&) = delete;

  BodyHeader* make(const T& content) { return make(T(content)); }
  BodyHeader* make(T&& content, bool digests = true) {
    auto* const node = new (take_slot()) BodyNode<T>(std::move(content));
    node->count = 1;
    node->kind = kind_of<T>;
    node->home = this;
    if (digests) node->digest = digest_of(node->value);
    ++live_;
    return node;
  }

  void recycle(BodyHeader* header) {
    auto* const node = static_cast<BodyNode<T>*>(header);
    node->~BodyNode<T>();
    auto* const slot = new (node) BodyHeader;
    slot->next = free_;
    free_ = slot;
    --live_;
  }

  [[nodiscard]] std::size_t live() const { return live_; }

 private:
  static constexpr std::size_t kChunk = 64;
  struct alignas(BodyNode<T>) Slot {
    std::byte bytes[sizeof(BodyNode<T>)];
  };

  // Returns memory for one node, preferably from the free list. The slots of a new chunk are not
  // written to until they are needed.
  void* take_slot() {
    if (free_ != nullptr) return std::exchange(free_, free_->next);
    if (unused_ == 0) grow();
    return &chunks_.back()[kChunk - unused_--];
  }
  [[gnu::noinline]] void grow() {
    chunks_.push_back(std::make_unique_for_overwrite<Slot[]>(kChunk));
    unused_ = kChunk;
  }

  std::vector<std::unique_ptr<Slot[]>> chunks_;
  std::size_t unused_ = 0;  // The number of unused slots at the end of the last chunk.
  BodyHeader* free_ = nullptr;
  std::size_t live_ = 0;
};

namespace detail {

template <class List>
struct SlabsOf;
template <class... T>
struct SlabsOf<TypeList<T...>> : Slab<T>... {};

}  // namespace detail

class Bodies {
 public:
  Bodies();
  ~Bodies();
  Bodies(const Bodies&) = delete;
  Bodies& operator=(const Bodies&) = delete;

  template <EventType T>
  Body make(T content) {
    return take(content);
  }
  // Creates a body like make(), but moves directly from `content`, which saves one move. `content`
  // is left in a moved-from state.
  template <EventType T>
  Body take(T& content) {
    return Body::adopt(static_cast<Slab<T>&>(slabs_).make(std::move(content), digests_));
  }

  // Stops computing the digests of new bodies, so that they all have the default digest. This is
  // for a backend that adds the relevant content to the run's digest by itself.
  void skip_digests() { digests_ = false; }

 private:
  detail::SlabsOf<EventTypes> slabs_;
  bool digests_ = true;
};

}  // namespace meseta
