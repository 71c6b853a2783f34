// EventBacklog holds events for one scheduler, and writes them in order between the turns of the
// engine. So other clients are served while a call is answered with very many events.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <memory>
#include <utility>

#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/event/body.hpp"

namespace meseta {

// It must be owned by a shared pointer. What waits is dropped with it.
class EventBacklog : public std::enable_shared_from_this<EventBacklog> {
 public:
  using Write = std::function<void(const Body& event)>;

  EventBacklog(Reactor& reactor, Write write) : reactor_(reactor), write_(std::move(write)) {}

  [[nodiscard]] bool empty() const { return events_.empty(); }
  // If more than `most` wait then, the oldest ones are written at once.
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
