// wait_for() is the main loop of an init while the container's program runs.
#pragma once

#include <sys/types.h>

#include <csignal>

#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/init/agent_watch.hpp"
#include "backends/linux/containers/init/output.hpp"
#include "backends/linux/containers/init/relay.hpp"

namespace meseta::init {

// Waits until `child` has ended, and stores its status from waitpid(2) in `status`. Meanwhile,
// `relay` copies the output and `output` limits its size. `signals` must be SIGTERM, SIGQUIT and
// SIGCHLD, and they must be blocked. Returns true if SIGTERM or SIGQUIT arrived, or if `agent`
// expired.
//
// SIGQUIT kills the child's process group, and SIGTERM asks the group to stop. After SIGTERM, the
// child's descendants may keep running until the grace period ends. This matters because a shell
// that waits for a program exits immediately, while the program is still cleaning up.
//
// If `plan` has an image, the image's stop signal is used. As in Docker, only the child gets that
// signal at first, because a server stops its workers itself. The rest of the group gets it when
// the child has ended, or immediately if the child is a shell, which does not forward signals.
bool wait_for(pid_t child, const sigset_t& signals, AgentWatch agent, const Output& output,
              Relay& relay, const ContainerPlan& plan, int& status);

}  // namespace meseta::init
