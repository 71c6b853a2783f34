// ServiceWatch records how many instances of each service in a services file are running, by
// observing when tasks are launched and when they end.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/int128.hpp"
#include "model/results/outages.hpp"
#include "model/results/summary.hpp"
#include "model/results/wide.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/census.hpp"
#include "services/state.hpp"

namespace meseta::planning {

class ServiceWatch final : public Checker {
 public:
  // The scenario's last framework must be the framework that runs its services. `census` must
  // outlive this object.
  ServiceWatch(const Scenario& scenario, const Census& census, Time start);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  [[nodiscard]] std::uint32_t framework() const { return framework_; }
  // Returns a summary of each service, sorted by name. `state` is the state of the services at the
  // time `end`, or null if their framework has never run.
  [[nodiscard]] std::vector<ServiceSummary> summaries(const services::State* state, Time end) const;
  // Returns the outages of one service until `end`. For a service with `instances: all`, this
  // reports no outage.
  [[nodiscard]] Outage outage_of(const std::string& name, Time end) const;
  // Returns the outages of all services together, until `end`.
  [[nodiscard]] Outage outage(Time end) const;
  [[nodiscard]] Int128 missing(Time end) const { return outage(end).missing_ns; }

 private:
  [[nodiscard]] Headcount* headcount_of(const Run& run);
  [[nodiscard]] Headcount::Figures timeline_of(const std::string& name,
                                               const services::State* state, Time end) const;

  const Census& census_;
  std::uint32_t framework_;
  Time start_;
  std::set<std::string> everywhere_;  // The names of the services with `instances: all`.
  // The counter of running instances for each service, keyed by its name.
  std::map<std::string, Headcount> headcounts_;
};

}  // namespace meseta::planning
