// RouteChecker checks that the private network routes connections to the right instances:
//
//   1. Once the faults have healed, each connected agent routes a service only to instances that
//      run and are healthy, unless the service has no such instance.
//   2. An instance never gets an address that a service or a running instance has.
//   3. A healthy instance is not killed while a connected agent routes new connections to it.
//   4. An agent that has run for 10 seconds routes no connection to a computer that has been
//      unreachable from it for 10 seconds, if its table has a serving instance on a reachable
//      computer. This rule also holds during faults, and while there is no leader.
//
// Rule 3 ignores an agent that connected after the instance began to drain, and an agent that has
// not confirmed its table within NetworkTables::kAnswerTimeout.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/sim_routers.hpp"

namespace meseta {

class RouteChecker final : public Checker {
 public:
  // The world and `routers` must outlive this checker.
  RouteChecker(const World& world, SimRouters& routers);

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;

 private:
  struct Member {
    services::Ip address = 0;
    bool runs = false;
    bool killed = false;
    Time leaves_since = kTimeMax;
  };

  [[nodiscard]] const services::Instance* instance_named(const Text& task) const;
  void check_address(const Text& task, Time now);
  void check_kill(const Text& task, Time now);
  void check_tables(Time now);
  void check_paths(Time now);

  const World& world_;
  const SimRouters& routers_;
  Duration settles_within_;
  Time last_fault_at_;  // The last time at which a fault was seen to be active.
  std::uint32_t faults_begun_ = 0;
  Time next_check_;
  NodeId node_;  // The most recent scheduler process of the framework that runs the services.
  Time next_path_check_;
  // For each router, the agents that it cannot reach. Each map is keyed by AgentId::word(), and
  // holds the time at which the outage began.
  std::vector<std::map<std::uint64_t, Time>> outages_;
  std::map<Text, Member> members_;
  std::map<services::Ip, Text> holders_;
  // For each address, the last time at which it belonged to a running, healthy instance.
  std::map<services::Ip, Time> served_;
};

}  // namespace meseta
