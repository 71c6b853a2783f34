// ShortfallMeter measures how long each service runs fewer instances than it wants.
//
// It counts what truly runs. A service has the first minute of a run to reach its number. It is no
// rule: a fault may take instances away.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/checkers/shortfall.hpp"
#include "model/components/scenario_components.hpp"

namespace meseta {

class ShortfallMeter final : public Checker {
 public:
  // The cast must outlive this.
  explicit ShortfallMeter(const ScenarioComponents& cast) : cast_(cast) {}

  void launched(const Run& run, Time now) override { count(run, 1, now); }
  void gone(const Run& run, Time now) override { count(run, -1, now); }
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

  // Ordered by name.
  [[nodiscard]] std::vector<Shortfall> shortfalls(Time now) const;

 private:
  struct Course {
    std::int64_t running = 0;
    Time short_since = kTimeMax;
    Duration total;
    Duration longest;

    void close(Time now);
  };

  void count(const Run& run, int change, Time now);

  const ScenarioComponents& cast_;
  NodeId node_;  // The latest process of the framework.
  Time start_ = kTimeMax;
  std::map<std::string, Course> courses_;
};

}  // namespace meseta
