// ExternalFrameworks is the set of frameworks that run in real time while their cluster is
// simulated. The simulated clock may run faster than real time, so timeouts that wait for these
// frameworks must be made longer.
#pragma once

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class ExternalFrameworks {
 public:
  ExternalFrameworks() = default;
  ExternalFrameworks(const ExternalFrameworks&) = delete;
  ExternalFrameworks& operator=(const ExternalFrameworks&) = delete;
  virtual ~ExternalFrameworks() = default;

  [[nodiscard]] virtual bool contains(FrameworkId framework) const = 0;
  // Returns a duration on the simulated clock during which at least `span` of real time passes.
  // Returns 0 if `span` is 0.
  [[nodiscard]] virtual Duration stretch(Duration span) const = 0;
};

[[nodiscard]] inline bool is_external_framework(const ExternalFrameworks* externals,
                                                FrameworkId framework) {
  return externals != nullptr && externals->contains(framework);
}

// Returns how long the cluster must wait, on its own clock, to give the framework the time `span`.
// This is `span` itself unless the framework runs in real time outside the simulation.
[[nodiscard]] inline Duration timeout_for(const ExternalFrameworks* externals,
                                          FrameworkId framework, Duration span) {
  return is_external_framework(externals, framework) ? externals->stretch(span) : span;
}

}  // namespace meseta
