// MinimumChecker is the check that a master keeps the `at_least` of services that it was told of.
//
//   1. After a preemption the service has that many other instances;
//   2. a drain that is not forced kills none of its instances. Their framework ends them, which
//      ServiceChecker judges.
//
// An instance counts until the framework has heard of its end, so a fault cannot make a right
// choice look wrong.
#pragma once

#include <map>
#include <set>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class MinimumChecker final : public Checker {
 public:
  // The cast must have services, and outlive this.
  explicit MinimumChecker(const ScenarioComponents& cast) : cast_(cast) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

 private:
  [[nodiscard]] std::uint32_t at_least_of(const Text& task) const;
  void check_preemption(const Text& victim, NodeId master, Time now);

  const ScenarioComponents& cast_;
  NodeId told_;                    // The leader that has the declaration.
  std::set<SessionId> unguarded_;  // A drain was forced on them, or sent without that.
  std::set<Text> victims_;
};

}  // namespace meseta
