// Oversubscription runs the loops in which an agent offers allocated but unused resources as
// revocable, and evicts tasks to take them back.
//
//     launcher --usage--> ResourceEstimator --amounts--> agent --> master --> revocable offers
//                     --> QosController --evictions--> launcher
//
// The estimator and the controller each have a loop that measures the usage, decides, and then
// waits for its own interval.
#pragma once

#include <functional>
#include <memory>
#include <vector>

#include "backends/linux/containers/launcher/host_launcher.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "engine/agent/agent.hpp"
#include "modules/oversubscription.hpp"

namespace meseta {

struct OversubscriptionOptions {
  // Factories that create the estimator and the controller for one agent. A factory is null if no
  // such module is configured.
  std::function<Result<std::shared_ptr<ResourceEstimator>>()> estimator;
  std::function<Result<std::shared_ptr<QosController>>()> controller;
  Duration estimate_interval = seconds(15);
  Duration correction_interval = seconds(5);
};

class Oversubscription {
 public:
  // All arguments must outlive this object. The reactor must not run after this object is
  // destroyed.
  Oversubscription(const DaemonServices& services, HostLauncher& launcher, const Agent& agent,
                   NodeId node, const OversubscriptionOptions& options)
      : services_(services), launcher_(launcher), agent_(agent), node_(node), options_(options) {}

  // Creates the modules and starts their loops. Returns an error if a module cannot be created.
  [[nodiscard]] Result<void> start();

 private:
  // The callback that receives a measurement. `tasks[i]` is the task id under which the launcher
  // knows `load.containers[i]`.
  using Measured = std::function<void(const AgentLoad& load, const std::vector<TaskId>& tasks)>;

  void measure(Measured done);
  void estimate();
  void correct();

  DaemonServices services_;
  HostLauncher& launcher_;
  const Agent& agent_;
  NodeId node_;
  const OversubscriptionOptions& options_;
  std::shared_ptr<ResourceEstimator> estimator_;
  std::shared_ptr<QosController> controller_;
};

}  // namespace meseta
