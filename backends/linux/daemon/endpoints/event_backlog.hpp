// EventBacklog queues the events for one scheduler, and writes them in order, a few at a time,
// between the turns of the engine's event loop. This lets the master serve other clients while it
// answers a call with a very large number of events.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <utility>

#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/event/body.hpp"

namespace meseta {

// An EventBacklog must be owned by a std::shared_ptr. Events that are still queued when it is
// destroyed are dropped.
class EventBacklog : public std::enable_shared_from_this<EventBacklog> {
 public:
  using Write = std::function<void(const Body& event)>;

  EventBacklog(Reactor& reactor, Write write) : reactor_(reactor), write_(std::move(write)) {}

  [[nodiscard]] bool empty() const { return events_.empty(); }
  // Appends the event to the queue. If the queue then has more than `most` events, the oldest ones
  // are written immediately until `most` remain.
  void add(Body event, std::size_t most);
  void write_all() { write_down_to(0); }

 private:
  void write_later();
  void write_down_to(std::size_t left);

  Reactor& reactor_;
  Write write_;
  std::deque<Body> events_;
  bool scheduled_ = false;
};

}  // namespace meseta
