// A UseMeter computes the resource use of one container from successive readings of its counters.
// Rates, such as CPU use, are available only from the second reading on.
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
  // The time and the counters of the latest reading.
  Time at_;
  std::optional<double> cpu_seconds_;
  UseFigures::Number periods_;
  UseFigures::Number throttled_periods_;
};

}  // namespace meseta
