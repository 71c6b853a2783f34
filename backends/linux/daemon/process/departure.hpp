// Departure is how an operator takes an agent out of its cluster: on SIGUSR1 the agents of the
// process unregister and kill their tasks. The reactor stops when these have ended.
#pragma once

#include "backends/linux/daemon/process/daemon_services.hpp"
#include "backends/linux/daemon/process/local_agents.hpp"

namespace meseta {

// Once in a process. The reactor must not run when `agents` is gone.
void leave_on_sigusr1(const DaemonServices& services, const LocalAgents& agents);

}  // namespace meseta
