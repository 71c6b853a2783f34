// ExternalFrameworks is the frameworks that live in real time while their cluster is simulated.
// The cluster's clock may be faster than theirs, so what waits for them must take longer on it.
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
  // A span of the cluster's clock in which at least `span` passes for them. 0 stays 0.
  [[nodiscard]] virtual Duration stretch(Duration span) const = 0;
};

[[nodiscard]] inline bool is_among(const ExternalFrameworks* externals, FrameworkId framework) {
  return externals != nullptr && externals->contains(framework);
}

// How long the cluster waits if the framework is to have `span`.
[[nodiscard]] inline Duration wait_for(const ExternalFrameworks* externals, FrameworkId framework,
                                       Duration span) {
  return is_among(externals, framework) ? externals->stretch(span) : span;
}

}  // namespace meseta
