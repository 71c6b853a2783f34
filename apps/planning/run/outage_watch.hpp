// OutageWatch is the record of when the tasks of a framework run that has a `service` or a policy
// with WantsTasks. It observes the launches and ends of tasks.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/int128.hpp"
#include "model/components/scenario_components.hpp"
#include "model/results/outages.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

class OutageWatch final : public Checker {
 public:
  // The census and the cast must outlive this. Without a cast, no custom policy is measured.
  OutageWatch(const Scenario& scenario, const Census& census, Time start,
              const ScenarioComponents* cast = nullptr);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  // Without instances if the framework does not say how many tasks it wants.
  [[nodiscard]] Outage of(std::uint32_t framework, Time end) const;
  [[nodiscard]] std::uint32_t instances(std::uint32_t framework) const;
  // Sum of the times without an instance until now, in nanoseconds.
  [[nodiscard]] Int128 missing(std::uint32_t framework, Time now) const;

 private:
  struct Instance {
    std::size_t service;
    std::uint32_t number;
  };
  [[nodiscard]] std::optional<Instance> find(const Run& run) const;

  // Returns the number of tasks that the framework's custom policy wants, or 0.
  [[nodiscard]] std::uint32_t wanted_by_policy(std::uint32_t framework) const;
  // Returns null unless the task starts, and belongs to a policy that wants tasks.
  [[nodiscard]] Headcount* headcount_of(const Run& run);

  const Census& census_;
  const ScenarioComponents* cast_ = nullptr;  // Null if the scenario has no custom policy.
  Time start_;
  std::map<std::uint32_t, Headcount> headcounts_;  // By framework.
  Outages outages_;
  std::vector<std::size_t> service_of_;  // By framework. SIZE_MAX: it has no service.
};

}  // namespace meseta::planning
