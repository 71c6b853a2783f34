// The keeper is a process that lets a nested container outlive its agent.
//
//     meseta-init nested-kept FOLDER INIT OWNER TERMINAL FILE NAME ARGUMENT...
//
//     agent --starts--> keeper --forks--> `meseta-init nested INIT ...` --forks--> program
//
// The keeper's child treats the keeper as its agent. The keeper forwards SIGTERM and SIGQUIT to the
// child, and sends it SIGQUIT when the process INIT exits. So that a restarted agent can find the
// container, the keeper writes the files `lock`, `pid` and `status` (see init_protocol.hpp) into
// FOLDER.
#pragma once

namespace meseta::init {

// Forks, and returns only in the child. The parent becomes the keeper, and ends with the child's
// exit code or signal. `arguments` is the command line starting at FOLDER.
void keep_nested(char** arguments);

}  // namespace meseta::init
