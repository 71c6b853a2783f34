// LimitRange holds the defaults and bounds that a namespace applies to the resources of new pods.
#pragma once

#include <string>

#include "planning/import/kubernetes_pod.hpp"

namespace meseta::planning::kubernetes {

class LimitRange {
 public:
  // Converts a LimitRange object to the labels under which Facts stores it.
  [[nodiscard]] static Labels read(Field range);
  explicit LimitRange(const Labels& fact);

  void add_defaults(PodShape& pod) const;
  // Returns the reason why the pod violates the bounds, or an empty string if it is within them.
  [[nodiscard]] std::string refusal(const PodResources& pod) const;

 private:
  struct Bounds {
    Bounds(const Labels& fact, const std::string& type);
    [[nodiscard]] std::string violation(const Amounts& requests, const Amounts& limits) const;

    Amounts least;
    Amounts most;
    Amounts ratios;  // The maximum ratio of limit to request for each resource, in thousandths.
  };

  Amounts requests_;
  Amounts limits_;
  Bounds container_bounds_;
  Bounds pod_bounds_;
  // True if the bounds are unknown, because an older scenario records only that bounds exist.
  bool lacks_bounds_;
};

}  // namespace meseta::planning::kubernetes
