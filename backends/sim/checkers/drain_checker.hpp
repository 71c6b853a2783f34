// DrainChecker checks that a drain delays the kills of tasks only where that is allowed, and not
// for too long. A framework whose tasks are not killed yet is called spared.
//
//   1. A master spares only frameworks that have set a drain delay.
//   2. When it spares a framework, the master sets an alarm that is due at most that delay after
//      the sparing began. This does not apply if a service has `at_least`. A new leader may also
//      wait for the services to declare their `at_least`.
//   3. An agent kills no task of a framework that it is told to spare.
#pragma once

#include <map>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class DrainChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void check_drain(const Want& order, std::span<const Want> wants, NodeId master, Time now);

  std::map<FrameworkId, Duration> delays_;
  std::map<SessionId, Time> sparing_since_;
  Time elected_;
  bool has_minimum_ = false;
  // The latest time seen on any component's clock. The maximum is kept because a fault can set a
  // clock back.
  Time latest_;
};

}  // namespace meseta
