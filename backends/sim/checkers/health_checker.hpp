// HealthChecker checks that dead instances are not listed as healthy, and that health checks do not
// cause outages:
//
//   1. An instance that is gone is listed as healthy for no longer than a master needs to notice a
//      lost agent. The time counts only once the framework has subscribed to the current leader.
//   2. If a service had all its instances, failing health checks remove at most one serving
//      instance within `update.timeout`.
//
// Rule 1 is checked until a fault begins that delays messages or changes clocks. Rule 2 is checked
// until any fault other than `fail_checks` begins.
#pragma once

#include <map>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "services/state.hpp"

namespace meseta {

class World;

class HealthChecker final : public Checker {
 public:
  // The world must have services and must outlive this checker.
  explicit HealthChecker(const World& world);

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void launched(const Run& run, Time /*now*/) override { gone_.erase(run.task.name); }
  void gone(const Run& run, Time now) override;

 private:
  struct Complete {
    std::uint32_t version = 0;
    std::uint32_t instances = 0;
    Time at;  // The last time at which the service had all its instances.
  };

  void check_listed(const services::Service& service, Time now);
  void check_kills(const services::Service& service, Time now);

  const World& world_;
  Duration silence_max_;
  Time listed_until_ = kTimeMax;
  Time kills_until_ = kTimeMax;
  NodeId node_;  // The most recent scheduler process of the framework that runs the services.
  Time subscribed_ = kTimeMax;
  Time next_check_;
  std::map<Text, Time> gone_;
  std::map<std::string, Complete> complete_;
};

}  // namespace meseta
