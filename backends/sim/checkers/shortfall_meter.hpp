// ShortfallMeter measures how long each service runs fewer instances than it wants.
//
// It counts what truly runs, from the moment at which a service has first had its number. It is no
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

  // Ordered by name.
  [[nodiscard]] std::vector<Shortfall> shortfalls(Time now) const;

 private:
  struct Course {
    std::int64_t running = 0;
    bool was_complete = false;
    Time short_since = kTimeMax;
    Duration total;
    Duration longest;

    void close(Time now);
  };

  void count(const Run& run, int change, Time now);

  const ScenarioComponents& cast_;
  std::map<std::string, Course> courses_;
};

}  // namespace meseta
