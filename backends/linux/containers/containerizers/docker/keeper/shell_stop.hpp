// ShellStop brings the stop signal to the programs of a container whose first process is a shell.
//
// The engine signals only that process. A shell passes no signal on, and its end is the end of all
// others. So its process group gets the signal, as in the Mesos containerizer:
//
//     a shell without a trap    is held, so that it runs no further command, and is killed when all
//                               its programs have ended
//     `sh -c` with a trap       goes on
//     a script with a trap      is left to the engine: it is written to stop its programs itself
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

  // False: the engine has to send the signal.
  bool send(int signal);

  // When it is readable, call is_over(). Negative: there is nothing to wait for.
  [[nodiscard]] int descriptor() const { return program_.get(); }
  // Whether the shell would have ended by the signal, and its programs have ended.
  [[nodiscard]] bool is_over();

 private:
  ProcessFamily family_;
  int held_ = 0;        // The shell; 0: it goes on.
  Descriptor program_;  // A pidfd of a program of the shell that still runs.
  // Without the permission to hold the shell: the programs that it had. Later ones do not count.
  std::optional<std::vector<int>> asked_;
};

}  // namespace meseta::docker
