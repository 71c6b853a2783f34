// ServiceChecker is the check that the framework of services keeps the bounds of its updates.
//
//   1. It launches a task only for a service or a job that is wanted;
//   2. after a launch a service has at most `instances + at_once` tasks, and a job has one;
//   3. after the kill of a healthy task, `instances - unavailable` others are healthy.
//
// A canary comes on top. `instances: all` has one task on an agent, and with slots `at_once` may be
// unavailable, too.
//
// It takes only these numbers from the policy. Tasks are counted from the framework's messages: a
// task may run from its ACCEPT until an update says that it has ended or cannot be reached. A task
// behind a partition is beyond any scheduler. Health counts if the present master has reported it.
#pragma once

#include <map>
#include <set>
#include <string>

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
  void restored(std::size_t records, Time now) override;

 private:
  struct Task {
    AgentId agent;
    bool checked = false;
    bool present = true;
    bool healthy = false;
    bool confirmed = false;
    bool killed = false;
    bool written_off = false;  // Once it was not present. The framework may have forgotten it.
    bool doubled = false;      // A fault has reused its name, or restored the state.
  };

  void heard(const StatusUpdate& status);
  void launches(const TaskInfo& info, Time now);
  void kills(const Text& name, Time now);

  const ScenarioComponents& cast_;
  NodeId node_;  // The framework's latest process.
  SessionId session_;
  std::map<std::string, std::map<Text, Task>> tasks_;  // By service.
};

// Empty if each service has as many tasks as it wants, of one version unless its update has
// stopped, and nothing else runs. `running` are the names of the tasks on all agents.
[[nodiscard]] std::string unconverged(const services::State& state, const std::set<Text>& running);

}  // namespace meseta
