// Clock is the port through which the loop reads the time and requests wake-ups.
//
// Components have no Clock. They get `now` with each event, and set alarms through their outbox.
// Only the loop reads the clock. The alarms of all components are in the loop's queue, so the loop
// requests a wake-up only for the earliest event.
//
// A daemon has one clock. In a simulation, each node has its own clock, with an offset and a drift.
// local() and global() convert between a node's time and the loop's time.
//
// Each implementation must obey these rules (tests/contracts/clock_contract.hpp):
//   1. now() never decreases between two calls.
//   2. A wake-up never comes before the requested instant. A new request replaces the previous one.
//   3. local(node, ·) never decreases, and global(node, local(node, t)) <= t. So an alarm never
//      fires before its instant on the node's clock.
#pragma once

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class Clock {
 public:
  Clock() = default;
  Clock(const Clock&) = delete;
  Clock& operator=(const Clock&) = delete;
  virtual ~Clock() = default;

  [[nodiscard]] virtual Time now() const = 0;

  // Requests that the loop runs again at `at`, the instant of its earliest event.
  virtual void wake(Time at) = 0;

  // Returns the time on the node's clock when the loop's clock shows `global`.
  [[nodiscard]] virtual Time local(NodeId node, Time global) const = 0;

  // Returns the earliest time on the loop's clock at which the node's clock shows `local` or later.
  [[nodiscard]] virtual Time global(NodeId node, Time local) const = 0;
};

}  // namespace meseta
