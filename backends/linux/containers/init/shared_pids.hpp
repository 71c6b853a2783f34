// SharedPids is the PID namespace that several tasks of one executor have in common.
//
// The default executor has no process, and a namespace ends with its process 1. So the init of the
// first such task starts a keeper, which is process 1 until the last of these inits has ended. The
// keeper does not depend on the agent. They find each other by locks on three bytes of one file:
//
//     byte 0   An init locks it while it looks for the keeper or starts one.
//     byte 1   Each init has a read lock for its whole life. The keeper waits for the write lock,
//              and ends as soon as it has that.
//     byte 2   The keeper locks it, so that the kernel can tell its process id.
//
// Tasks can see the keeper in /proc. It therefore has an empty root folder, a network of its own,
// and neither the arguments nor the environment of a task.
#pragma once

#include <sys/types.h>

#include <string>

#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

class SharedPids {
 public:
  // Keeps the namespace of this lock file alive for as long as this object exists, and creates the
  // namespace if there is none. Returns the error, or an empty text.
  [[nodiscard]] std::string join(const std::string& path);

  // For a child of the process that has called join(). The child ends, and this call returns in a
  // copy of it that is in the namespace and has the same parent.
  void enter(const ErrorPipe& errors);

  // For the process that has called join(), after its `child` has launched the task. Collects the
  // child, and returns the process id of the copy. Returns `child` if there is no copy.
  [[nodiscard]] pid_t successor_of(pid_t child);

 private:
  Descriptor locks_;
  Descriptor keeper_;  // A pidfd of the keeper.
  // The two ends of the pipe on which a child reports the process id of its copy.
  Descriptor successor_reader_;
  Descriptor successor_writer_;
};

// Runs the keeper, as `meseta-init keep-pids`. Returns its exit status.
[[nodiscard]] int keep_shared_pids();

}  // namespace meseta::init
