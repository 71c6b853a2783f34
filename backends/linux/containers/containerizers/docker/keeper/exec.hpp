// Runs a command in a container, as meseta-init does for its own ones (init/exec_in_container.hpp).
#pragma once

#include <string>
#include <vector>

namespace meseta::docker {

// `keeper`: process id of the container's meseta-docker. `timeout`: TIMEOUT, which also says where
// the output goes. The command gets the environment of this process. Returns
// its exit code. If there is none, this process is killed.
int check(const char* keeper, const char* timeout, const std::vector<std::string>& command);

// The same with the input and output of this process. `arguments`: INIT, OWNER and TERMINAL.
int run_nested(char** arguments, const std::vector<std::string>& command);

}  // namespace meseta::docker
