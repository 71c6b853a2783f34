// Runs a command in the container of a running task, such as a health check.
//
//     meseta-init exec INIT TIMEOUT PROGRAM ARGUMENT...
//     meseta-init exec-file INIT TIMEOUT FILE NAME ARGUMENT...
//
// INIT is the pid of the container's meseta-init, TIMEOUT is in nanoseconds, 0 for none. The
// command runs as the task does: in its container, as its user, in its sandbox, with its
// environment and the variables of this process. Its output goes to the task's `stderr`. If `,own`
// follows TIMEOUT, it goes to the files of this process, which keep only its end.
//
// This process ends as the command does: with its exit code, or killed if the command was killed.
// SIGQUIT ends both, as do the timeout and the end of the process that started this one.
//
//     meseta-init nested INIT OWNER TERMINAL FILE NAME ARGUMENT...
//
// A nested container is the same, but it has the input and output of this process, and no timeout.
// OWNER is as in init_protocol.hpp; empty: the task's user. TERMINAL is `ROWS,COLUMNS`; empty:
// none. This process ends with the exit code or the signal of the command.
#pragma once

#include <string>

namespace meseta::init {

// `arguments`: from INIT on. `program_arguments`: of the program `file`, with its name.
int exec_in_container(char** arguments, const std::string& file, char** program_arguments);

// `arguments`: from INIT on.
int run_nested(char** arguments);

}  // namespace meseta::init
