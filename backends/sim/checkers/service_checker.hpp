// ServiceChecker checks that the framework that runs the services stays within the limits of their
// updates:
//
//   1. The framework launches a task only for a service or a job that is wanted.
//   2. After a launch, a service has at most `instances + at_once` tasks, and a job has no more
//      tasks than may run at the same time (see parallelism_of()).
//   3. After the kill of a healthy task, the number of other healthy tasks is at least
//      `instances - unavailable`, and also at least `at_least`.
//   4. With `order: stop_first`, the limit of rule 2 is only `instances`. An instance that is bound
//      to a folder starts only when its predecessor has really ended.
//   5. The framework launches and kills nothing while it is on hold after a restore.
//
// Canaries are allowed in addition to these limits. A service with `instances: all` has at most one
// task on each agent. If the instances belong to volumes or agents (Service::has_slots()), up to
// `at_once` of them may also be unavailable.
//
// The checker takes only these limits from the policy, and counts the tasks from the framework's
// messages. A task counts as running from its ACCEPT call until an update says that it has ended or
// is unreachable. It also stops counting if, after a new subscription, no update mentions it for as
// long as a master waits for an agent. No scheduler can control a task behind a network partition,
// so such a task does not count. A task counts as healthy only if the current master has reported
// on it.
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
  // `cast` must have services and must outlive this checker.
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
    // True if the task was launched before the current subscription, and no update has confirmed it
    // since.
    bool silent = false;
    bool killed = false;
    // True if the task has at some time been reported as ended or unreachable, or has stayed
    // unconfirmed for too long. The framework may then have forgotten the task.
    bool written_off = false;
    // True if the checker cannot be sure of the task's state, because a fault has reused its name
    // or has restored the framework's state.
    bool uncertain = false;
    // The index of the folder binding that the task uses, if it has one.
    std::optional<std::uint32_t> folder = {};
  };

  void write_off_silent();
  void check_held(const Want& call, Time now) const;
  void on_update(const StatusUpdate& status);
  void on_launch(const TaskInfo& info, Time now);
  void on_kill(const Text& name, Time now);

  const ScenarioComponents& cast_;
  NodeId node_;  // The most recent scheduler process of the framework that runs the services.
  SessionId session_;
  // The time, on the framework's clock, at which tasks that are still unconfirmed after a
  // subscription stop counting as running.
  Time silence_ends_ = kTimeMax;
  // The known tasks, by service name and then by task name.
  std::map<std::string, std::map<Text, Task>> tasks_;
  // The task that runs on each bound folder, keyed by service name and binding index.
  std::map<std::pair<std::string, std::uint32_t>, Text> writers_;
};

// Returns a description of the first way in which the running tasks differ from the wanted state.
// Returns an empty string if each service has the wanted number of tasks, all of the target version
// once its update is done, and nothing else runs. `running` has the names of the tasks on all
// agents.
[[nodiscard]] std::string unconverged(const services::State& state, const std::set<Text>& running);

}  // namespace meseta
