// Runs a command in a container, as meseta-init does for its own ones (init/exec_in_container.hpp).
#pragma once

#include <string>
#include <vector>

namespace meseta::docker {

// `keeper`: process id of the container's meseta-docker. `timeout`: in nanoseconds; 0: none. The
// command gets the environment of this process, and its output goes to the task's `stderr`. Returns
// its exit code. If there is none, this process is killed.
int check(const char* keeper, const char* timeout, const std::vector<std::string>& command);

// The same with the input and output of this process. `arguments`: INIT, OWNER and TERMINAL.
int run_nested(char** arguments, const std::vector<std::string>& command);

}  // namespace meseta::docker
