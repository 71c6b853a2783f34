// OutageWatch measures the outages of frameworks that say how many tasks they want, either with
// `service` or with a policy that implements WantsTasks. It observes when their tasks are launched
// and when they end.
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
  // `census` and `cast` must outlive this object. If `cast` is null, frameworks with a custom
  // policy are not measured.
  OutageWatch(const Scenario& scenario, const Census& census, Time start,
              const ScenarioComponents* cast = nullptr);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  // Returns the framework's outages until `end`. The result has zero instances if the framework
  // does not say how many tasks it wants.
  [[nodiscard]] Outage of(std::uint32_t framework, Time end) const;
  [[nodiscard]] std::uint32_t instances(std::uint32_t framework) const;
  // Returns the total time until `now` for which instances of the framework's service were not
  // running, in nanoseconds.
  [[nodiscard]] Int128 missing(std::uint32_t framework, Time now) const;

 private:
  struct Instance {
    std::size_t service;
    std::uint32_t number;
  };
  [[nodiscard]] std::optional<Instance> find(const Run& run) const;

  // Returns the number of tasks that the framework's custom policy wants, or 0 if it has no such
  // policy.
  [[nodiscard]] std::uint32_t wanted_by_policy(std::uint32_t framework) const;
  // Returns the counter of running tasks for the task's framework. Returns null if the task never
  // starts running, or if its framework has no custom policy that wants tasks.
  [[nodiscard]] Headcount* headcount_of(const Run& run);

  const Census& census_;
  // The components of the run, or null if the scenario has no custom policy.
  const ScenarioComponents* components_ = nullptr;
  Time start_;
  // The counters of running tasks for custom policies, keyed by framework index.
  std::map<std::uint32_t, Headcount> headcounts_;
  Outages outages_;
  // For each framework, the index of its service in `outages_`, or SIZE_MAX if it has no service.
  std::vector<std::size_t> service_of_;
};

}  // namespace meseta::planning
