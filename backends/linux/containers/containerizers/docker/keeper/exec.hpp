// These functions run a command inside a Docker container, as meseta-init does for other containers
// (init/exec_in_container.hpp).
#pragma once

#include <string>
#include <vector>

namespace meseta::docker {

// Runs the check `command` in the container whose meseta-docker has the pid `keeper`. `timeout` is
// the argument TIMEOUT of init/exec_in_container.hpp, which also says where the output goes. The
// command gets the environment of this process. Returns the command's exit code. If there is no
// exit code, this process kills itself.
int check(const char* keeper, const char* timeout, const std::vector<std::string>& command);

// Runs `command` as a nested container, with the input and output of this process, and returns its
// exit code. `arguments` are INIT, OWNER and TERMINAL of init/exec_in_container.hpp.
int run_nested(char** arguments, const std::vector<std::string>& command);

}  // namespace meseta::docker
