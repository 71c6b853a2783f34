// FrameworkObserver is an interface that is notified of the calls of external frameworks, the
// events that they receive, and what really happens to their tasks.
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
    // The connection's number, counted from 1 across all leaders. It is 0 if a call reached no
    // connection.
    std::uint64_t number = 0;
    // The framework's id. It is invalid until the master has answered the subscription.
    FrameworkId framework;
    bool v0 = false;
    // Set when the connection ends. True if the cluster or a fault ended it, rather than the
    // framework.
    bool was_cut_off = false;
  };
  // What happened to a call or an event. Refused means that a v1 ACCEPT call got an error status,
  // so the framework knows that the call had no effect.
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

  // Called for each call that the framework makes, including SUBSCRIBE. Refused calls are reported
  // here only if they are ACCEPT calls.
  virtual void on_call(const Connection& /*from*/, const Body& /*call*/, Fate /*fate*/) {}
  // Called when a request to the scheduler API gets a status other than 200 or 202.
  virtual void on_refusal(unsigned /*status*/, std::string_view /*why*/) {}
  virtual void on_event(const Connection& /*to*/, const Body& /*event*/, Fate /*fate*/) {}
  virtual void on_disconnect(const Connection& /*connection*/) {}

  // Called when the real state of a task changes on its machine, whether or not the agent or master
  // knows. Staging means that the task was launched. Lost means that it ended together with its
  // machine or agent, and that no update reports this.
  virtual void on_task_state(const Task& /*task*/, TaskState /*state*/) {}

  // Called when a fault begins or heals. `what` is a short sentence. `hostname` is the agent that
  // the fault hits, or empty if it hits no single agent.
  virtual void on_fault(std::string_view /*what*/, std::string_view /*hostname*/) {}
};

}  // namespace meseta::harness
