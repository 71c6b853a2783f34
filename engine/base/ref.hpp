// Ref<T> is a shared, immutable value with a reference count.
//
// Messages are built once and then only read, by sender, receiver and every duplicate, so copying
// one copies a reference. The count is not atomic: a value belongs to one engine thread.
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
    if (node_ != other.node_) *this = Ref(other);  // Often both are null.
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

  // The value's digest, which `compute(value)` computes once. The reference must not be null.
  template <class F>
  const Digest& digest(F compute) const {
    if (!node_->has_digest) {
      node_->digest = compute(node_->value);
      node_->has_digest = true;
    }
    return node_->digest;
  }

  // Loads the memory that reading the value touches first.
  void prefetch() const { prefetch_lines(node_, 2 * kCacheLine); }

  // Whether both refer to the same object. Different objects can still have equal values.
  [[nodiscard]] bool same(const Ref& other) const { return node_ == other.node_; }

  // Compares values. Two null references are equal.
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

  // These are rare and long. As calls they keep the functions of a Ref's owners short enough to be
  // inlined.
  [[gnu::noinline]] static void destroy(Node* node) { delete node; }
  [[gnu::noinline]] static bool equal(const Node& a, const Node& b) { return a.value == b.value; }

  Node* node_ = nullptr;
};

template <class T>
Ref<T> make_ref(T value) {
  return Ref<T>::make(std::move(value));
}

}  // namespace meseta
