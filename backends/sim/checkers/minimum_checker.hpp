// MinimumChecker checks that a master respects the `at_least` values that services have declared to
// it:
//
//   1. When an instance is preempted, its service has at least `at_least` other instances.
//   2. A drain that is not forced kills no instance of such a service. The framework stops these
//      instances itself, and ServiceChecker checks how it does so.
//
// An instance is counted until the framework has learned of its end, so that a fault cannot make a
// correct decision look wrong.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class MinimumChecker final : public Checker {
 public:
  // `cast` must have services and must outlive this checker.
  explicit MinimumChecker(const ScenarioComponents& cast) : cast_(cast) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  [[nodiscard]] std::uint32_t at_least_of(const Text& task) const;
  void check_preemption(const Text& victim, NodeId master, Time now);

  const ScenarioComponents& cast_;
  // The leader that has received the services' declaration of `at_least`. Invalid if the current
  // leader has not.
  NodeId informed_leader_;
  // The agent sessions whose drain may kill any instance, because the drain was forced or the
  // leader had no declaration of `at_least` when it sent the drain.
  std::set<SessionId> unguarded_;
  std::set<Text> victims_;
};

}  // namespace meseta
