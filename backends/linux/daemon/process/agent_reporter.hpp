// AgentReporter reports the abilities and the problems of a daemon's agents to their master. It
// makes the first report before the agents register, and reports again within seconds of each
// change.
#pragma once

#include "backends/linux/daemon/process/daemon_options.hpp"
#include "backends/linux/daemon/process/daemon_services.hpp"
#include "services/abilities/abilities.hpp"

namespace meseta {

class LocalAgents;

class AgentReporter {
 public:
  // All arguments must outlive the reporter. The reactor must not run after the reporter is
  // destroyed.
  AgentReporter(const DaemonServices& services, const DaemonOptions& options, LocalAgents& agents);

 private:
  void report();

  DaemonServices services_;
  LocalAgents& agents_;
  std::string docker_socket_;
  services::Abilities fixed_abilities_;  // The abilities that cannot change while the process runs.
};

}  // namespace meseta
