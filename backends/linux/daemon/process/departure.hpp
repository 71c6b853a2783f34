// Departure lets an operator take an agent out of its cluster. On SIGUSR1, the agents of the
// process unregister and kill their tasks. The reactor stops when all tasks have ended.
#pragma once

#include "backends/linux/daemon/process/daemon_services.hpp"
#include "backends/linux/daemon/process/local_agents.hpp"

namespace meseta {

// Installs the SIGUSR1 handler that makes the agents leave the cluster. Call it at most once per
// process. The reactor must not run after `agents` has been destroyed.
void leave_on_sigusr1(const DaemonServices& services, const LocalAgents& agents);

}  // namespace meseta
