// JobChecker is the check that the record of a job is true, and has no gap.
//
//   1. Each time of its schedule begins a run, or is recorded as missed;
//   2. a run fails only after its framework has heard that a task of it has ended badly, or has
//      waited as long as the master expects an agent back.
#pragma once

#include <map>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"
#include "services/state.hpp"

namespace meseta {

class JobChecker final : public Checker {
 public:
  // The cast must have services, and outlive this.
  JobChecker(const ScenarioComponents& cast, Duration absence) : cast_(cast), absence_(absence) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void restored(std::size_t /*records*/, Time /*now*/) override { is_restored_ = true; }

 private:
  struct Job {
    Time scheduled = kTimeMax;
    bool rests = true;
    std::uint32_t run = 0;     // The number of the latest one.
    Time began;                // Its true time.
    std::uint32_t judged = 0;  // The number of the latest run whose end was checked.
    bool heard_failure = false;
  };

  void check_schedule(const services::Service& service, Job& job, Time now) const;
  void check_end(const services::Service& service, Job& job, Time now) const;

  const ScenarioComponents& cast_;
  Duration absence_;
  NodeId node_;               // The framework's latest process.
  bool is_restored_ = false;  // Then runs are given up on purpose.
  std::map<std::string, Job> jobs_;
};

}  // namespace meseta
