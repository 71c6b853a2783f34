// RouteChecker is the check that the private network leads to the right instances.
//
//   1. When the faults have healed, the table of each connected agent leads a service only to
//      instances that run and are healthy, unless the service has no such instance;
//   2. no address is given to an instance while a service or an instance that runs has it;
//   3. a healthy instance is not killed while a connected agent leads new connections to it;
//   4. an agent that has run for 10 seconds leads no connection to a computer that it has not
//      reached for that long, if its table has an instance that serves on a computer that it
//      reaches. This holds during faults, and without a leader.
//
// Rule 3 ignores an agent that connected after the instance began to drain, and an agent that has
// not confirmed its table within NetworkTables::kPatience.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/sim_routers.hpp"

namespace meseta {

class RouteChecker final : public Checker {
 public:
  // Both must outlive this.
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
  Time troubled_;  // The latest time at which a fault had not healed.
  std::uint32_t faults_begun_ = 0;
  Time next_look_;
  NodeId node_;  // The framework's latest process.
  Time next_path_look_;
  // Each router has a map from AgentId::word() to the time since which that agent is unreachable.
  std::vector<std::map<std::uint64_t, Time>> outages_;
  std::map<Text, Member> members_;
  std::map<services::Ip, Text> holders_;
  std::map<services::Ip, Time> served_;  // When each was last that of a healthy instance that ran.
};

}  // namespace meseta
