// SharedPids is the PID namespace that several tasks of one executor have in common.
//
// The default executor has no process of its own, and a PID namespace ends with its process 1. So
// the init of the first such task starts a keeper, which is process 1 until the inits of all these
// tasks have exited. The keeper does not depend on the agent. The inits and the keeper coordinate
// through locks on three bytes of one file:
//
//     byte 0   An init locks it while it looks for the keeper or starts one.
//     byte 1   Each init holds a read lock for its whole life. The keeper waits for the write
//              lock, and exits as soon as it gets it.
//     byte 2   The keeper locks it, so that an init can ask the kernel for the keeper's pid.
//
// Tasks can see the keeper in /proc. The keeper therefore has an empty root folder and its own
// network namespace, and has neither the arguments nor the environment of any task.
#pragma once

#include <sys/types.h>

#include <string>

#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

class SharedPids {
 public:
  // Keeps the namespace that belongs to the lock file `path` alive for as long as this object
  // exists, and creates the namespace if there is none. Returns an error message, or an empty
  // string on success.
  [[nodiscard]] std::string join(const std::string& path);

  // Enters the namespace. Call it in a child of the process that called join(). The child forks and
  // exits, and the call returns in the forked copy, which is in the namespace and has the same
  // parent as the child.
  void enter(const ErrorPipe& errors);

  // Reaps `child` and returns the pid of the copy that enter() forked from it. Returns `child` if
  // there is no copy. Call it in the process that called join(), after the task has been launched.
  [[nodiscard]] pid_t successor_of(pid_t child);

 private:
  Descriptor locks_;
  Descriptor keeper_;  // A pidfd of the keeper.
  // The two ends of the pipe on which enter() reports the pid of the process that it has forked.
  Descriptor successor_reader_;
  Descriptor successor_writer_;
};

// Runs the keeper, as `meseta-init keep-pids`. Returns its exit status.
[[nodiscard]] int keep_shared_pids();

}  // namespace meseta::init
