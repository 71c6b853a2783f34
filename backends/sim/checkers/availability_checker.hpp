// AvailabilityChecker is the check that agents which fail do not take a service down.
//
// An agent works if it is up, has no fault that fails launches, and no launch has failed on it. One
// whose card fails works with its other cards. While a working agent has room for an instance:
//   1. a service that is below its count starts an instance within 1 minute + `stop_grace` +
//      (`backoff_max` + the delay of slow launches) * (1 + the number of agents that have failed),
//      and once an agent has gone down, the time in which a master notices that;
//   2. no update and no run of a job fails, unless launches have failed on three agents, or a fault
//      has ended or delayed tasks.
//
// Room is worked out from what runs. So the rules are for a cluster that offers the services all
// that is free, and for instances that can run on any agent. They hold until the first fault of
// another kind begins, as each of those has its own time of recovery.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "backends/sim/checkers/checker.hpp"
#include "backends/sim/faults/troubles.hpp"
#include "model/scenario/scenario.hpp"
#include "services/state.hpp"

namespace meseta {

class World;

class AvailabilityChecker final : public Checker {
 public:
  // Whether the scenario has services and such faults, and nothing that keeps room from them.
  [[nodiscard]] static bool applies_to(const Scenario& scenario);

  // Both must outlive this.
  AvailabilityChecker(const World& world, const Troubles& troubles);

  void launched(const Run& run, Time now) override;
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;
  void look(const Sight& sight) override;

 private:
  struct Machine {
    Quantities used;
    bool has_failed = false;
    bool is_broken = false;  // The failure was not that of a card.
  };
  struct Course {
    std::uint32_t running = 0;
    Time short_since = kTimeMax;  // With room, and without a start.
    bool launch_failed = false;
    bool excused = false;  // From rule 2: a failure had another cause, or there was no room.
  };

  [[nodiscard]] bool has_room(const services::Service& service) const;
  void check_count(const services::Service& service, Course& course, Time now) const;
  void check_blame(const services::Service& service, Course& course, Time now) const;

  const World& world_;
  const Troubles& troubles_;
  std::uint32_t first_agent_;  // Its place.
  Time until_ = kTimeMax;
  Time blames_until_ = kTimeMax;  // For rule 2.
  Time down_from_ = kTimeMax;
  Duration launch_delay_;
  std::vector<Machine> machines_;
  std::uint32_t failed_machines_ = 0;
  std::map<std::string, Course> courses_;  // By service.
};

}  // namespace meseta
