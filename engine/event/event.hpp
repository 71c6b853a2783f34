// Event is one message or report for the component of one node.
//
// A message comes from another node, and its Event has the session and the sender. A report comes
// from the backend, and has neither. Component is the interface through which the loop passes
// events to a master, an agent or a driver. A component only changes its own state and fills the
// outbox.
#pragma once

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/event/body.hpp"

namespace meseta {

struct Event {
  Body body;
  SessionId session;
  NodeId from;

  [[nodiscard]] Kind kind() const { return body.kind(); }
  template <EventType T>
  [[nodiscard]] const T& as() const {
    return body.as<T>();
  }
};

class Outbox;

class Component {
 public:
  Component() = default;
  Component(const Component&) = delete;
  Component& operator=(const Component&) = delete;
  virtual ~Component() = default;

  // Handles one event completely. `now` is the time on this node's clock, which never decreases
  // from one call to the next.
  virtual void handle(const Event& event, Time now, Outbox& out) = 0;

  // The number of steps in which prefetch() loads the memory that handling an event will read. The
  // loop calls prefetch() once for each step, a few events before it calls handle(). Each step can
  // follow the pointers that the previous step has loaded. A wrong guess is harmless, because
  // prefetch() changes no state.
  static constexpr int kPrefetchSteps = 3;
  virtual void prefetch(const Event& /*event*/, int /*step*/) const {}
};

}  // namespace meseta
