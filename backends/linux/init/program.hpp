// Runs a program in a task's container, and waits for its end.
#pragma once

#include <sys/types.h>

#include <csignal>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/container/plan.hpp"
#include "backends/linux/init/agent_watch.hpp"
#include "backends/linux/init/error_pipe.hpp"
#include "backends/linux/init/output.hpp"
#include "backends/linux/init/privileges.hpp"
#include "backends/linux/os/pointers.hpp"

namespace meseta::init {

// Reads the file to its end, and closes it.
[[nodiscard]] std::string rest_of(int file);

// The plan in a container's folder; an empty one if there is no file. None: it cannot be read.
[[nodiscard]] std::optional<ContainerPlan> read_plan(const std::string& folder);

// fork(), with new namespaces for the child. They are flags of clone(2), such as CLONE_NEWPID.
[[nodiscard]] pid_t fork_with(std::uint64_t namespaces);

// This process becomes the program `file`. If that is a name without a slash, it is searched in the
// working folder and then in $PATH.
[[noreturn]] void exec_program(const ContainerPlan& plan, const Ids& owner, const std::string& file,
                               char** arguments, const ErrorPipe& errors);

// Waits until this child has ended. SIGQUIT ends its process group, and SIGTERM asks the group to
// end. Then the child's descendants may go on as well until the grace is over: a shell that waits
// for a program ends at once, while the program still cleans up. True: one of the signals came, or
// `agent` expired. `signals`: those two and SIGCHLD, which are blocked. Meanwhile `output` is kept
// short.
bool wait_for(pid_t child, const sigset_t& signals, AgentWatch agent, const Output& output,
              int& status);

}  // namespace meseta::init
