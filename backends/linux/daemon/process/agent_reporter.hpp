// AgentReporter is how the agents of a daemon tell their master what they can do, and what is wrong
// with them. It reports before they register, and again within seconds of each change.
#pragma once

#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

class LocalAgents;

class AgentReporter {
 public:
  // All arguments must outlive it, and the reactor must not run when it is gone.
  AgentReporter(const DaemonServices& services, const DaemonOptions& options, LocalAgents& agents);

 private:
  void report();

  DaemonServices services_;
  LocalAgents& agents_;
  std::string docker_socket_;
  services::Abilities lasting_;  // What cannot change while the process runs.
};

}  // namespace meseta
