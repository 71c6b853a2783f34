// A UseMeter is the use of one container, made of the counters of its measurements. It has no rate
// before the second one.
#pragma once

#include <optional>

#include "backends/linux/containers/common/usage.hpp"
#include "backends/linux/services/use/use_figures.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class UseMeter {
 public:
  void add(const ContainerUsage& usage, Time now);

  [[nodiscard]] const UseFigures& figures() const { return figures_; }
  [[nodiscard]] unsigned measurements() const { return measurements_; }

 private:
  UseFigures figures_;
  unsigned measurements_ = 0;
  // Of the latest one:
  Time at_;
  std::optional<double> cpu_seconds_;
  UseFigures::Number periods_;
  UseFigures::Number throttled_periods_;
};

}  // namespace meseta
