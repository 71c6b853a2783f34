// DrainChecker is the check that a drain holds back only the kills that it may, and not for long.
//
//   1. A master spares only frameworks that have a delay for drains;
//   2. it then has an alarm, at most that delay after it began to spare them, unless a service
//      has `at_least`. A new leader also waits for the declaration of that;
//   3. an agent kills no task of a framework that it is told to spare.
#pragma once

#include <map>

#include "backends/sim/checkers/checker.hpp"

namespace meseta {

class DrainChecker final : public Checker {
 public:
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  void judge(const Want& order, std::span<const Want> wants, NodeId master, Time now);

  std::map<FrameworkId, Duration> delays_;
  std::map<SessionId, Time> sparing_since_;
  Time elected_;
  bool has_minimum_ = false;
  Time latest_;  // On any clock, as a fault can set one back.
};

}  // namespace meseta
