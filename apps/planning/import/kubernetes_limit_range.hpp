// LimitRange is the defaults and the bounds that a namespace has for the resources of new pods.
#pragma once

#include <string>

#include "planning/import/kubernetes_pod.hpp"

namespace meseta::planning::kubernetes {

class LimitRange {
 public:
  // The labels of its fact.
  [[nodiscard]] static Labels read(Field range);
  explicit LimitRange(const Labels& fact);

  void add_defaults(PodShape& pod) const;
  // Empty if the pod is within the bounds.
  [[nodiscard]] std::string refusal(const PodResources& pod) const;

 private:
  struct Bounds {
    Bounds(const Labels& fact, const std::string& type);
    [[nodiscard]] std::string violation(const Amounts& requests, const Amounts& limits) const;

    Amounts least;
    Amounts most;
    Amounts ratios;  // Of limit to request, in thousandths.
  };

  Amounts requests_;
  Amounts limits_;
  Bounds of_container_;
  Bounds of_pod_;
  bool lacks_bounds_;  // Older scenarios only say that it has some.
};

}  // namespace meseta::planning::kubernetes
