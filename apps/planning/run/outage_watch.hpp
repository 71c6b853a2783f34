// OutageWatch: records when the instances of services run, from the launches and ends of tasks that
// it observes.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "engine/base/int128.hpp"
#include "model/results/outages.hpp"
#include "model/scenario/scenario.hpp"
#include "model/workload/census.hpp"

namespace meseta::planning {

class OutageWatch final : public Checker {
 public:
  // The census must outlive this.
  OutageWatch(const Scenario& scenario, const Census& census, Time start);

  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

  // Without instances if the framework has no service.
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

  const Census& census_;
  Outages outages_;
  std::vector<std::size_t> service_of_;  // By framework. SIZE_MAX: it has no service.
};

}  // namespace meseta::planning
