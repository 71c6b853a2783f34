// ServiceWatch: records how many instances of each service of a services file run, from the
// launches and ends of tasks that it observes.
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
  // The scenario's last framework must be that of its services. The census must outlive this.
  ServiceWatch(const Scenario& scenario, const Census& census, Time start);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  [[nodiscard]] std::uint32_t framework() const { return framework_; }
  // In the order of their names. `state` is that at `end`; null if the framework has never run.
  [[nodiscard]] std::vector<ServiceSummary> summaries(const services::State* state, Time end) const;
  // Returns the outage of one service. A service with `instances: all` has none here.
  [[nodiscard]] Outage outage_of(const std::string& name, Time end) const;
  // Of all services together, until `end`.
  [[nodiscard]] Outage outage(Time end) const;
  [[nodiscard]] Int128 missing(Time end) const { return outage(end).missing_ns; }

 private:
  [[nodiscard]] Headcount* headcount_of(const Run& run);
  [[nodiscard]] Headcount::Course course_of(const std::string& name, const services::State* state,
                                            Time end) const;

  const Census& census_;
  std::uint32_t framework_;
  Time start_;
  std::set<std::string> everywhere_;             // The services with `instances: all`.
  std::map<std::string, Headcount> headcounts_;  // By service.
};

}  // namespace meseta::planning
