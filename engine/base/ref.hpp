// Ref<T> is a shared, immutable value with a reference count.
//
// A message is built once and afterwards only read, by its sender, its receiver and every
// duplicate. So a copy of a message only needs to copy a reference. The reference count is not
// atomic, so a value must be used by only one engine thread.
#pragma once

#include <cstddef>
#include <cstdint>
#include <utility>

#include "engine/base/digest.hpp"
#include "engine/base/prefetch.hpp"

namespace meseta {

template <class T>
class Ref {
 public:
  constexpr Ref() = default;
  constexpr Ref(std::nullptr_t) {}
  Ref(const Ref& other) : node_(other.node_) {
    if (node_ != nullptr) ++node_->count;
  }
  Ref(Ref&& other) noexcept : node_(std::exchange(other.node_, nullptr)) {}
  // NOLINTNEXTLINE(bugprone-unhandled-self-assignment): comparing the nodes covers it.
  Ref& operator=(const Ref& other) {
    // The test saves work in the common case that both are null.
    if (node_ != other.node_) *this = Ref(other);
    return *this;
  }
  Ref& operator=(Ref&& other) noexcept {
    Ref taken(std::move(other));
    std::swap(node_, taken.node_);
    return *this;
  }
  ~Ref() {
    if (node_ != nullptr && --node_->count == 0) destroy(node_);
  }

  template <class... Args>
  static Ref make(Args&&... args) {
    Ref ref;
    ref.node_ = new Node{1, false, {}, T{std::forward<Args>(args)...}};
    return ref;
  }

  const T& operator*() const { return node_->value; }
  const T* operator->() const { return &node_->value; }
  explicit operator bool() const { return node_ != nullptr; }

  // Returns the value's digest. The first call computes it with `compute(value)`, and later calls
  // return the cached result. The reference must not be null.
  template <class F>
  const Digest& digest(F compute) const {
    if (!node_->has_digest) {
      node_->digest = compute(node_->value);
      node_->has_digest = true;
    }
    return node_->digest;
  }

  // Prefetches the first two cache lines of the referenced object.
  void prefetch() const { prefetch_lines(node_, 2 * kCacheLine); }

  // Returns true if both references point to the same object. Use operator== to compare the values.
  [[nodiscard]] bool same(const Ref& other) const { return node_ == other.node_; }

  // Compares the referenced values. Two null references are equal.
  friend bool operator==(const Ref& a, const Ref& b) {
    if (a.node_ == b.node_) return true;
    return a.node_ != nullptr && b.node_ != nullptr && equal(*a.node_, *b.node_);
  }

 private:
  struct Node {
    std::uint32_t count;
    bool has_digest;
    Digest digest;
    T value;
  };

  // These functions are rarely called and expand to much code. Keeping them out of line leaves the
  // functions of classes that contain a Ref small enough to be inlined.
  [[gnu::noinline]] static void destroy(Node* node) { delete node; }
  [[gnu::noinline]] static bool equal(const Node& a, const Node& b) { return a.value == b.value; }

  Node* node_ = nullptr;
};

template <class T>
Ref<T> make_ref(T value) {
  return Ref<T>::make(std::move(value));
}

}  // namespace meseta
