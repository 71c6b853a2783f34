// MoneyWatch observes a simulated cluster, and reports to a CostLedger when tasks take and release
// resources.
#pragma once

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/world.hpp"
#include "planning/money/cost_ledger.hpp"

namespace meseta::planning {

class MoneyWatch final : public Checker {
 public:
  // Must be constructed at the start of the run. `census` must outlive this object.
  MoneyWatch(const World& world, const Census& census)
      : ledger_(world.scenario(), census),
        masters_(world.cast().count(Boot::Role::Master)),
        start_(world.start()) {}

  void launched(const Run& run, Time now) override { record_use(run, 1, now); }
  void gone(const Run& run, Time now) override { record_use(run, -1, now); }
  [[nodiscard]] Money close(Time end) { return ledger_.close(end - start_); }

 private:
  void record_use(const Run& run, int sign, Time now) {
    ledger_.record_use(run.place.value - masters_, run.framework, run.task, sign, now - start_);
  }

  CostLedger ledger_;
  std::uint32_t masters_;
  Time start_;
};

}  // namespace meseta::planning
