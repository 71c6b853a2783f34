// FrameworkObserver is the interface that is told what external frameworks do, which events they
// get, and what really happens to their tasks.
//
// Its functions can be called in the middle of an event, so they must not change the cluster.
#pragma once

#include <cstdint>
#include <string_view>

#include "engine/event/body.hpp"
#include "engine/event/task_state.hpp"

namespace meseta::harness {

class FrameworkObserver {
 public:
  // One stream of the v1 API, or one registration of a v0 driver.
  struct Connection {
    std::uint64_t number = 0;  // From 1, over all leaders. 0: the call has reached none.
    FrameworkId framework;     // Invalid until the master has answered.
    bool v0 = false;
    bool cut = false;  // At its end: the cluster or a fault has ended it, and not the framework.
  };
  // Refused: an ACCEPT of v1 got an error status, so the framework knows that it had no effect.
  enum class Fate : std::uint8_t { Arrives, Lost, Refused };
  struct Task {
    FrameworkId framework;
    Text id;
    std::string_view hostname;
  };

  FrameworkObserver() = default;
  FrameworkObserver(const FrameworkObserver&) = delete;
  FrameworkObserver& operator=(const FrameworkObserver&) = delete;
  virtual ~FrameworkObserver() = default;

  // The framework has made a call, also a Subscribe. Of the refused ones, only an Accept.
  virtual void called(const Connection& /*from*/, const Body& /*call*/, Fate /*fate*/) {}
  // A request to the scheduler API got another status than 200 or 202.
  virtual void refused(unsigned /*status*/, std::string_view /*why*/) {}
  virtual void told(const Connection& /*to*/, const Body& /*event*/, Fate /*fate*/) {}
  virtual void disconnected(const Connection& /*connection*/) {}

  // What happens on the agent's machine, whatever anybody knows of it. Staging: it is launched.
  // Lost: it has ended with its machine or its agent, and nothing reports that.
  virtual void task_is(const Task& /*task*/, TaskState /*state*/) {}

  // A fault begins or heals. `what` is a short sentence. `hostname`: the agent, if it hits one.
  virtual void happened(std::string_view /*what*/, std::string_view /*hostname*/) {}
};

}  // namespace meseta::harness
