// Dispatcher is the part of the loop that passes an event to its component and updates the digest.
//
// It numbers the event, folds it into the digest, calls the component and folds its outbox. It does
// not carry out the wants: a Loop does, and a replay only compares digests. The last 50 events are
// kept in a ring for the message of a failed CHECK.
#pragma once

#include <array>
#include <cstdint>
#include <span>
#include <string>
#include <vector>

#include "engine/base/digest.hpp"
#include "engine/event/event.hpp"
#include "engine/event/outbox.hpp"

namespace meseta {

// An event that was handled.
struct Handled {
  std::uint64_t number = 0;  // Counted from 1.
  Time now;                  // The time on the node's clock.
  NodeId target;
  Event event;
};

// Text such as `1234 12.0005s node 7 from node 2 #5 <- run_task{...}`.
std::string print(const Handled& handled);

// The interface of histories, checkers and statistics. An observer must not change the event.
class Observer {
 public:
  Observer() = default;
  Observer(const Observer&) = delete;
  Observer& operator=(const Observer&) = delete;
  virtual ~Observer() = default;

  virtual void handled(const Handled& what, std::span<const Want> wants) = 0;
};

class Dispatcher {
 public:
  static constexpr std::size_t kRing = 50;
  static constexpr std::uint32_t kPlaceMax = 1U << 24U;

  // Adds a component under the next free id. It must exist until remove() or the dispatcher's end.
  NodeId add(Component& component);
  // Adds a component under this id, as needed for replays. The id must not be in use and must be
  // below kPlaceMax.
  void place(NodeId node, Component& component);
  // Removes a component. Later events for it are dropped, and its id is never used again.
  void remove(NodeId node);
  [[nodiscard]] bool alive(NodeId node) const {
    return node.value < components_.size() && components_[node.value] != nullptr;
  }
  // Loads the component, and in later steps the memory for an event (Component::prefetch).
  void prefetch(NodeId node) const {
    if (alive(node)) __builtin_prefetch(components_[node.value]);
  }
  void prefetch(NodeId node, const Event& event, int step) const {
    components_[node.value]->prefetch(event, step);
  }
  [[nodiscard]] std::size_t nodes() const { return components_.size(); }

  // The node must be alive. The result is valid until the next call.
  std::span<const Want> dispatch(NodeId target, Event event, Time now);

  // For an event that a backend has passed to its component by itself. Returns its number.
  // `content` stands for its body in the digest. The backend shows it to the observer.
  std::uint64_t count(NodeId target, Time now, std::uint64_t content) {
    digest_.fold(static_cast<std::uint64_t>(now.ns));
    digest_.fold(content + target.value);
    return ++events_;
  }

  void observe(Observer* observer) { observer_ = observer; }
  [[nodiscard]] Observer* observer() const { return observer_; }

  [[nodiscard]] Bodies& bodies() { return bodies_; }
  [[nodiscard]] const Digest& digest() const { return digest_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }

  // The events in the ring, oldest first, one on each line.
  [[nodiscard]] std::string last_events() const;

 private:
  Bodies bodies_;  // Must be first, as it must outlive every Body below.
  std::vector<Component*> components_;
  Outbox outbox_{bodies_};
  Digest digest_;
  std::uint64_t events_ = 0;
  Observer* observer_ = nullptr;
  std::array<Handled, kRing> ring_;
};

}  // namespace meseta
