// Waiting is what an init does while its program runs.
#pragma once

#include <sys/types.h>

#include <csignal>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/agent_watch.hpp"
#include "backends/linux/containers/init/output.hpp"
#include "backends/linux/containers/init/relay.hpp"

namespace meseta::init {

// Waits until this child has ended. SIGQUIT ends its process group, and SIGTERM asks the group to
// end. Then the child's descendants may go on as well until the grace is over: a
// shell that waits for a program ends at once, while the program still cleans up. True: one of the
// signals came, or `agent` expired. `signals`: those two and SIGCHLD, which are blocked. Meanwhile
// `relay` copies, and `output` is kept short.
//
// If `plan` has an image, it is asked by the image's signal, and as under Docker only the child
// gets it: a server ends its workers itself. The group follows when the child has ended, or at once
// if that is a shell, which passes nothing on.
bool wait_for(pid_t child, const sigset_t& signals, AgentWatch agent, const Output& output,
              Relay& relay, const ContainerPlan& plan, int& status);

}  // namespace meseta::init
