// Invariants is the interface through which a custom policy checks its own state.
//
// TaskPolicy and JobPolicy already derive from this class. To use it in a SchedulerPolicy, derive
// from both classes. violated() is called after each event of the framework. A run reports a
// violation each time the invariants stop holding, and `meseta check` then counts the seed as
// failed.
#pragma once

#include <string>

namespace meseta {

class Invariants {
 public:
  Invariants() = default;
  Invariants(const Invariants&) = delete;
  Invariants& operator=(const Invariants&) = delete;
  virtual ~Invariants() = default;

  // Returns a one-line description of the violated invariant, or an empty string if all invariants
  // hold.
  [[nodiscard]] virtual std::string violated() const { return {}; }
};

}  // namespace meseta
