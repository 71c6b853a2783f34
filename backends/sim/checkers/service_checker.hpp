// ServiceChecker is the check that the framework of services keeps the bounds of its updates.
//
//   1. It launches a task only for a service or a job that is wanted;
//   2. after a launch a service has at most `instances + at_once` tasks, and a job has one;
//   3. after the kill of a healthy task, `instances - unavailable` others are healthy, and at
//      least `at_least`;
//   4. with `order: stop_first` rule 2 has no `at_once`, and an instance with a folder starts only
//   when
//      the one before it has truly ended;
//   5. it launches and kills nothing while it is held.
//
// A canary comes on top. `instances: all` has one task on an agent, and with slots `at_once` may be
// unavailable, too.
//
// It takes only these numbers from the policy. Tasks are counted from the framework's messages: a
// task may run from its ACCEPT until an update says that it has ended or cannot be reached, or a
// new subscription has been silent about it for as long as a master waits for an agent. A task
// behind a partition is beyond any scheduler. Health counts if the present master has reported it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "backends/sim/checkers/checker.hpp"
#include "model/components/scenario_components.hpp"
#include "services/state.hpp"

namespace meseta {

class ServiceChecker final : public Checker {
 public:
  // The cast must have services, and outlive this.
  explicit ServiceChecker(const ScenarioComponents& cast) : cast_(cast) {}

  [[nodiscard]] EventFilter watched() const override;
  void handled(const Handled& what, std::span<const Want> wants, Time now) override;
  void launched(const Run& run, Time now) override;
  void gone(const Run& run, Time now) override;
  void restored(std::size_t records, Time now) override;

 private:
  struct Task {
    AgentId agent;
    bool checked = false;
    bool present = true;
    bool healthy = false;
    bool confirmed = false;
    bool silent = false;  // It is from before the subscription, and not confirmed since.
    bool killed = false;
    bool written_off = false;  // Once it was not present. The framework may have forgotten it.
    bool doubled = false;      // A fault has reused its name, or restored the state.
    std::optional<std::uint32_t> folder = {};  // The index of its binding.
  };

  void write_off_silent();
  void check_held(const Want& call, Time now) const;
  void heard(const StatusUpdate& status);
  void launches(const TaskInfo& info, Time now);
  void kills(const Text& name, Time now);

  const ScenarioComponents& cast_;
  NodeId node_;  // The framework's latest process.
  SessionId session_;
  Time silence_ends_ = kTimeMax;                                   // By the clock of the framework.
  std::map<std::string, std::map<Text, Task>> tasks_;              // By service.
  std::map<std::pair<std::string, std::uint32_t>, Text> writers_;  // By service and binding.
};

// Empty if each service has as many tasks as it wants, of one version unless its update has
// stopped, and nothing else runs. `running` are the names of the tasks on all agents.
[[nodiscard]] std::string unconverged(const services::State& state, const std::set<Text>& running);

}  // namespace meseta
