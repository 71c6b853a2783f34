// Body is a handle to the content of one event. The content is immutable and shared.
//
// A body is created once, together with its digest. Queue entries, duplicated messages, outboxes
// and histories all refer to that one copy. The handle is a single pointer to a node with a
// reference count. The memory comes from a slab for the event's type (see Bodies), so creating and
// destroying bodies rarely calls malloc.
#pragma once

#include <cstdint>
#include <utility>

#include "engine/base/check.hpp"
#include "engine/base/digest.hpp"
#include "engine/event/kind.hpp"

namespace meseta {

// The fields at the start of every body node, whatever its event type.
struct BodyHeader {
  std::uint32_t count = 0;
  Kind kind = 0;
  void* home = nullptr;        // The slab that owns the node.
  BodyHeader* next = nullptr;  // The next node in the slab's free list.
  Digest digest;               // The digest of the content.
};

template <EventType T>
struct BodyNode : BodyHeader {
  explicit BodyNode(const T& content) : value(content) {}
  explicit BodyNode(T&& content) : value(std::move(content)) {}
  T value;
};

class Body {
 public:
  constexpr Body() = default;
  // Creates a Body that takes over a reference which the caller owns. The reference count is not
  // incremented.
  static Body adopt(BodyHeader* node) {
    Body body;
    body.node_ = node;
    return body;
  }
  Body(const Body& other) : node_(other.node_) {
    if (node_ != nullptr) ++node_->count;
  }
  Body(Body&& other) noexcept : node_(std::exchange(other.node_, nullptr)) {}
  Body& operator=(Body other) noexcept {
    std::swap(node_, other.node_);
    return *this;
  }
  ~Body() {
    if (node_ != nullptr && --node_->count == 0) destroy(node_);
  }

  explicit operator bool() const { return node_ != nullptr; }
  [[nodiscard]] Kind kind() const { return node_->kind; }
  [[nodiscard]] Digest digest() const { return node_->digest; }

  template <EventType T>
  [[nodiscard]] bool is() const {
    return node_ != nullptr && node_->kind == kind_of<T>;
  }
  template <EventType T>
  [[nodiscard]] const T& as() const {
    CHECK(is<T>());
    return static_cast<const BodyNode<T>*>(node_)->value;
  }

  // Gives up this handle without decrementing the reference count, and returns the node. The caller
  // must later pass the pointer to adopt().
  [[nodiscard]] BodyHeader* release() { return std::exchange(node_, nullptr); }

 private:
  static void destroy(BodyHeader* node);

  BodyHeader* node_ = nullptr;
};

}  // namespace meseta
