// Dispatcher is the part of the loop that passes an event to its component and updates the digest.
//
// The dispatcher numbers the event, adds it to the digest, calls the component, and adds the
// component's requested actions to the digest. It does not carry out these actions: a Loop does
// that, while a replay only compares digests. The last 50 events are kept in a ring buffer, so that
// a failed CHECK can print them.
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

// An event that a component has handled, with its sequence number, time and target node.
struct Handled {
  std::uint64_t number = 0;  // The event's sequence number in the run, starting at 1.
  Time now;                  // The time on the target node's clock.
  NodeId target;
  Event event;
};

// Formats a handled event as text, such as `1234 12.0005s node 7 from node 2 #5 <- run_task{...}`.
std::string print(const Handled& handled);

// An interface that is called after each handled event. History recorders, checkers and statistics
// implement it. An observer must not change the event.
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

  // Adds a component and returns its new node id. The component must stay alive until it is removed
  // or the dispatcher is destroyed.
  NodeId add(Component& component);
  // Adds a component under a given node id, which a replay needs. The id must not be in use, and
  // must be below kPlaceMax.
  void place(NodeId node, Component& component);
  // Removes a component. Later events for the node are dropped, and add() never returns its id
  // again.
  void remove(NodeId node);
  [[nodiscard]] bool alive(NodeId node) const {
    return node.value < components_.size() && components_[node.value] != nullptr;
  }
  // The first overload prefetches the node's component object. The second prefetches the memory
  // that handling an event will read (see Component::prefetch).
  void prefetch(NodeId node) const {
    if (alive(node)) __builtin_prefetch(components_[node.value]);
  }
  void prefetch(NodeId node, const Event& event, int step) const {
    components_[node.value]->prefetch(event, step);
  }
  [[nodiscard]] std::size_t nodes() const { return components_.size(); }

  // Passes the event to the target's component, and returns the actions that the component
  // requests. The target must be alive. The result is valid until the next call.
  std::span<const Want> dispatch(NodeId target, Event event, Time now);

  // Counts an event that a backend has passed directly to its component, and returns the event's
  // number. `content` is added to the digest in place of the event's body. The backend must notify
  // the observer itself.
  std::uint64_t count_event(NodeId target, Time now, std::uint64_t content) {
    digest_.fold(static_cast<std::uint64_t>(now.ns));
    digest_.fold(content + target.value);
    return ++events_;
  }

  void observe(Observer* observer) { observer_ = observer; }
  [[nodiscard]] Observer* observer() const { return observer_; }

  [[nodiscard]] Bodies& bodies() { return bodies_; }
  [[nodiscard]] const Digest& digest() const { return digest_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }

  // Returns the most recent events as text, one on each line, starting with the oldest.
  [[nodiscard]] std::string last_events() const;

 private:
  // This must be the first member, because it must outlive every Body in the other members.
  Bodies bodies_;
  std::vector<Component*> components_;
  Outbox outbox_{bodies_};
  Digest digest_;
  std::uint64_t events_ = 0;
  Observer* observer_ = nullptr;
  std::array<Handled, kRing> ring_;
};

}  // namespace meseta
