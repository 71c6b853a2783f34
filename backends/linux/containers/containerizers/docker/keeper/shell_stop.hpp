// ShellStop delivers the stop signal to the programs of a Docker container whose first process is a
// shell.
//
// The Docker engine signals only the first process. A shell does not forward the signal, and when
// the shell exits, all other processes are killed. So ShellStop signals the shell's whole process
// group, as the Mesos containerizer does. What happens to the shell depends on whether it traps the
// signal:
//
//     a shell without a trap    is suspended, so that it runs no further command, and is killed
//                               when all its programs have ended
//     `sh -c` with a trap       keeps running
//     a script with a trap      is signaled only by the engine, as it stops its programs itself
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/docker/keeper/process_family.hpp"

namespace meseta::docker {

class ShellStop {
 public:
  explicit ShellStop(ProcessFamily family) : family_(std::move(family)) {}

  // Sends `signal` to the shell's programs. Returns false if ShellStop does not apply or has
  // failed, so that the Docker engine must send the signal.
  bool send(int signal);

  // Returns a descriptor that becomes readable when can_kill_shell() should be called again. It is
  // negative if there is nothing to wait for.
  [[nodiscard]] int descriptor() const { return program_.get(); }
  // Returns true if the shell can be killed: the signal would have ended the shell, and all its
  // programs have ended.
  [[nodiscard]] bool can_kill_shell();

 private:
  ProcessFamily family_;
  int suspended_pid_ = 0;  // The pid of the suspended shell, or 0 if the shell keeps running.
  Descriptor program_;     // A pidfd for one of the shell's programs that is still running.
  // The programs that the shell had when the signal was sent. It is set only if the shell could not
  // be suspended, and can_kill_shell() then ignores programs that the shell starts later.
  std::optional<std::vector<int>> signaled_pids_;
};

}  // namespace meseta::docker
