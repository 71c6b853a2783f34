// Invariants is what a custom policy promises about its own state.
//
// A TaskPolicy and a JobPolicy have it already. A SchedulerPolicy derives from it as well. It is
// asked after each event of its framework. A run reports a violation each time an invariant ceases
// to hold, and `meseta check` then fails the seed.
#pragma once

#include <string>

namespace meseta {

class Invariants {
 public:
  Invariants() = default;
  Invariants(const Invariants&) = delete;
  Invariants& operator=(const Invariants&) = delete;
  virtual ~Invariants() = default;

  // What is wrong, as one line. Empty if all invariants hold.
  [[nodiscard]] virtual std::string violated() const { return {}; }
};

}  // namespace meseta
