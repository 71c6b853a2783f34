// AvailabilityChecker checks that failing agents do not take a service down.
//
// An agent counts as working if it is up, has no fault that makes launches fail, and no launch has
// failed on it. An agent with a failed GPU card still works with its other cards. While a working
// agent has free capacity for an instance, these rules must hold:
//   1. A service that has too few instances starts one within 1 minute + `stop_grace` +
//      (`backoff_max` + the delay of slow launches) * (1 + the number of agents that have failed).
//      Once an agent has gone down, the time that a master needs to notice this is added.
//   2. No update of a service and no run of a job fails, unless launches have failed on three
//      agents, or a fault has ended or delayed tasks.
//
// Free capacity is computed from the running tasks. So the rules apply only to a cluster that
// offers all free resources to the services, and only to instances that can run on any agent.
// Checking stops when the first fault of a kind not mentioned here begins, because each such fault
// has its own recovery time.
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
  // Returns true if the scenario has services and a fault that this checker covers, and nothing,
  // such as a quota or another framework, can keep free resources from the services.
  [[nodiscard]] static bool applies_to(const Scenario& scenario);

  // The world and `troubles` must outlive this checker.
  AvailabilityChecker(const World& world, const Troubles& troubles);

  void launched(const Run& run, Time now) override;
  void ended(const Run& run, TaskState state, Time now) override;
  void gone(const Run& run, Time now) override;
  void look(const Sight& sight) override;

 private:
  struct Machine {
    Quantities used;
    bool has_failed = false;
    // True if a launch has failed here for a reason other than a failed GPU card.
    bool is_broken = false;
  };
  struct Progress {
    std::uint32_t running = 0;
    // The time since which the service has lacked instances and started none, although an agent had
    // free capacity. kTimeMax if that is not the case.
    Time short_since = kTimeMax;
    bool launch_failed = false;
    // True if rule 2 does not apply to the service, because a failure had another cause or no agent
    // had free capacity.
    bool excused = false;
  };

  [[nodiscard]] bool has_room(const services::Service& service) const;
  void check_count(const services::Service& service, Progress& course, Time now) const;
  void check_blame(const services::Service& service, Progress& course, Time now) const;

  const World& world_;
  const Troubles& troubles_;
  std::uint32_t first_agent_;  // The place number of the first agent.
  Time until_ = kTimeMax;
  Time blames_until_ = kTimeMax;  // The time at which checking of rule 2 stops.
  Time down_from_ = kTimeMax;
  Duration launch_delay_;
  std::vector<Machine> machines_;
  std::uint32_t failed_machines_ = 0;
  // The state of the check for each service, by service name.
  std::map<std::string, Progress> progress_;
};

}  // namespace meseta
