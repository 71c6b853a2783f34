// ShortfallMeter measures how long each service runs fewer instances than it wants.
//
// The meter counts the tasks that really run. The first minute of a run is allowed for the services
// to start. A shortfall is only a measurement and not a violation, because a fault may take
// instances away.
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
  // `cast` must outlive this object.
  explicit ShortfallMeter(const ScenarioComponents& cast) : cast_(cast) {}

  void launched(const Run& run, Time now) override { count(run, 1, now); }
  void gone(const Run& run, Time now) override { count(run, -1, now); }
  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;

  // Returns the shortfall of each service up to `now`, ordered by service name.
  [[nodiscard]] std::vector<Shortfall> shortfalls(Time now) const;

 private:
  struct Tally {
    std::int64_t running = 0;
    Time short_since = kTimeMax;
    Duration total;
    Duration longest;

    void close(Time now);
  };

  void count(const Run& run, int change, Time now);

  const ScenarioComponents& cast_;
  NodeId node_;  // The most recent scheduler process of the framework that runs the services.
  Time start_ = kTimeMax;
  std::map<std::string, Tally> tallies_;
};

}  // namespace meseta
