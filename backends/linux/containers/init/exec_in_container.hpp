// These functions run a command, such as a health check, in the container of a running task.
//
//     meseta-init exec INIT TIMEOUT PROGRAM ARGUMENT...
//     meseta-init exec-file INIT TIMEOUT FILE NAME ARGUMENT...
//
// INIT is the pid of the container's meseta-init. TIMEOUT is in nanoseconds, and 0 means no
// timeout. The command runs like the task: in the same container and sandbox, as the same user, and
// with the task's environment plus the variables of this process. The command's output goes to the
// task's `stderr`. If `,own` follows TIMEOUT, the output goes to the stdout and stderr files of
// this process instead, and only its end is kept.
//
// This process exits with the command's exit code, or kills itself if the command was killed. Both
// are killed on SIGQUIT, at the timeout, and when the parent of this process exits.
//
//     meseta-init nested INIT OWNER TERMINAL FILE NAME ARGUMENT...
//
// A nested container runs in the same way, but it uses the input and output of this process and has
// no timeout. OWNER has the format in init_protocol.hpp, and if it is empty, the task's user is
// used. TERMINAL is `ROWS,COLUMNS`, or empty for no terminal. This process ends with the exit code
// or the signal of the command.
#pragma once

#include <string>

namespace meseta::init {

// Implements `exec` and `exec-file`, and returns the command's exit code. `arguments` is the
// command line starting at INIT. `program_arguments` is the argv for the program `file`, including
// the program's name.
int exec_in_container(char** arguments, const std::string& file, char** program_arguments);

// Implements `nested`, and returns the command's exit code. `arguments` is the command line
// starting at INIT.
int run_nested(char** arguments);

}  // namespace meseta::init
