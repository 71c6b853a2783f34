// HealthChecker is the check that health is neither claimed for the dead, nor a cause of outages.
//
//   1. An instance that is gone does not count as healthy for longer than a master needs to miss
//   its
//      agent, from when the framework has subscribed to the present leader;
//   2. of a service that was complete, failing checks take only one instance that has served within
//      `update.timeout`.
//
// Rule 1 holds until a fault begins that delays messages or changes clocks, and rule 2 until any
// but `fail_checks` does.
#pragma once

#include <map>
#include <string>

#include "backends/sim/checkers/checker.hpp"
#include "services/state.hpp"

namespace meseta {

class World;

class HealthChecker final : public Checker {
 public:
  // The world must have services, and outlive this.
  explicit HealthChecker(const World& world);

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void launched(const Run& run, Time /*now*/) override { gone_.erase(run.task.name); }
  void gone(const Run& run, Time now) override;

 private:
  struct Complete {
    std::uint32_t version = 0;
    std::uint32_t instances = 0;
    Time at;  // The latest time at which it was.
  };

  void check_listed(const services::Service& service, Time now);
  void check_kills(const services::Service& service, Time now);

  const World& world_;
  Duration silence_max_;
  Time listed_until_ = kTimeMax;
  Time kills_until_ = kTimeMax;
  NodeId node_;  // The framework's latest process.
  Time subscribed_ = kTimeMax;
  Time next_look_;
  std::map<Text, Time> gone_;
  std::map<std::string, Complete> complete_;
};

}  // namespace meseta
