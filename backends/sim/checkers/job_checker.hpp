// JobChecker checks that the recorded runs of a job are correct and complete:
//
//   1. Each time in the job's schedule either starts a run or is recorded as missed.
//   2. A run is recorded as failed only after the framework has received an unsuccessful end of one
//      of its tasks, or has waited for as long as the master waits for an agent to reregister.
#pragma once

#include <map>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"
#include "services/state.hpp"

namespace meseta {

class JobChecker final : public Checker {
 public:
  // `cast` must have services and must outlive this checker. `absence` is the time for which the
  // master waits for an agent to reregister.
  JobChecker(const ScenarioComponents& cast, Duration absence) : cast_(cast), absence_(absence) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void restored(std::size_t /*records*/, Time /*now*/) override { is_restored_ = true; }

 private:
  struct Job {
    Time scheduled = kTimeMax;
    bool idle = true;
    std::uint32_t run = 0;          // The number of the job's latest run.
    Time began;                     // The global time at which the latest run began.
    std::uint32_t checked_run = 0;  // The number of the latest run whose end was checked.
    bool received_failure = false;
  };

  void check_schedule(const services::Service& service, Job& job, Time now) const;
  void check_end(const services::Service& service, Job& job, Time now) const;

  const ScenarioComponents& cast_;
  Duration absence_;
  NodeId node_;  // The most recent scheduler process of the framework that runs the services.
  // True once the registry has been restored. Checking then stops, because the framework abandons
  // runs on purpose after a restore.
  bool is_restored_ = false;
  std::map<std::string, Job> jobs_;
};

}  // namespace meseta
