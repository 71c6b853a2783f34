// ProcessFamily is a process that the Docker engine has started in a container, together with all
// processes that it starts.
//
// The engine starts each such process in its own session. The family consists of the processes in
// that session and their descendants.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

class ProcessFamily {
 public:
  // `first` is the host pid of the process that the engine has started. `container` is the
  // container's id in Docker.
  ProcessFamily(int first, std::string container, DockerEngine engine)
      : first_(first), container_(std::move(container)), engine_(std::move(engine)) {}

  [[nodiscard]] int first() const { return first_; }
  // Returns the host pids of the family's living processes, except the first process.
  [[nodiscard]] std::vector<int> others() const;
  // Returns a pidfd for `pid`, or a negative descriptor if the container has no such process.
  [[nodiscard]] Descriptor open(int pid) const;

  // Sends `signal` to `processes`, in order. If this process lacks the permission, it runs a shell
  // in the container to send the signals, and blocks until that shell has ended. Returns false if
  // that fails too.
  bool send(int signal, const std::vector<int>& processes);
  // Kills all processes of the family except the first, including processes that are started in the
  // meantime.
  void kill_others();

 private:
  bool run_inside(const std::string& line);

  int first_;
  std::string container_;
  DockerEngine engine_;
};

// Returns the last field of the line `name`, such as `SigCgt`, in /proc/PID/status. Returns an
// empty string if there is no such line.
[[nodiscard]] std::string status_field(int pid, const std::string& name);

}  // namespace meseta::docker
