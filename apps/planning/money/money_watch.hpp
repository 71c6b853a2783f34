// MoneyWatch observes a simulated cluster, and reports to a MoneyBook when tasks take and release
// resources.
#pragma once

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/world.hpp"
#include "planning/money/money_book.hpp"

namespace meseta::planning {

class MoneyWatch final : public Checker {
 public:
  // Must be constructed at the start of the run. `census` must outlive this object.
  MoneyWatch(const World& world, const Census& census)
      : book_(world.scenario(), census),
        masters_(world.cast().count(Boot::Role::Master)),
        start_(world.start()) {}

  void launched(const Run& run, Time now) override { hold(run, 1, now); }
  void gone(const Run& run, Time now) override { hold(run, -1, now); }
  [[nodiscard]] Money close(Time end) { return book_.close(end - start_); }

 private:
  void hold(const Run& run, int sign, Time now) {
    book_.hold(run.place.value - masters_, run.framework, run.task, sign, now - start_);
  }

  MoneyBook book_;
  std::uint32_t masters_;
  Time start_;
};

}  // namespace meseta::planning
