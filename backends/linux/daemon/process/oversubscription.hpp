// Oversubscription is the loop in which an agent lends unused resources and takes them back.
//
//     launcher --usage--> ResourceEstimator --amounts--> agent --> master --> revocable offers
//                     --> QosController --evictions--> launcher
//
// Each of the two measures, decides, and then waits for its interval.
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
  // They make an object for one agent. Empty: there is no such module.
  std::function<Result<std::shared_ptr<ResourceEstimator>>()> estimator;
  std::function<Result<std::shared_ptr<QosController>>()> controller;
  Duration estimate_interval = seconds(15);
  Duration correction_interval = seconds(5);
};

class Oversubscription {
 public:
  // The reactor must not run when this is gone. All arguments must outlive it.
  Oversubscription(const DaemonServices& services, HostLauncher& launcher, const Agent& agent,
                   NodeId node, const OversubscriptionOptions& options)
      : services_(services), launcher_(launcher), agent_(agent), node_(node), options_(options) {}

  // Refused: a module cannot be created.
  [[nodiscard]] Result<void> start();

 private:
  // `tasks`: for each container, the name by which the launcher knows it.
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
