// ProcessFamily is a process that the engine has started in a container, and all that it starts.
//
// The engine gives each such process a session. The family is that session with its descendants.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/containerizers/docker/engine.hpp"

namespace meseta::docker {

class ProcessFamily {
 public:
  // `first`: its id on the host. `container`: the engine's id.
  ProcessFamily(int first, std::string container, DockerEngine engine)
      : first_(first), container_(std::move(container)), engine_(std::move(engine)) {}

  [[nodiscard]] int first() const { return first_; }
  // Those that have not ended, without the first.
  [[nodiscard]] std::vector<int> others() const;
  // A pidfd; negative: the container has no such process.
  [[nodiscard]] Descriptor open(int pid) const;

  // In this order. Without the permission, it lets a shell in the container send the signals, and
  // blocks meanwhile. False: that has failed, too.
  bool send(int signal, const std::vector<int>& processes);
  // Kills all processes but the first, even if they are started meanwhile.
  void kill_others();

 private:
  bool run_inside(const std::string& line);

  int first_;
  std::string container_;
  DockerEngine engine_;
};

// The last field of a line in /proc/PID/status, such as that of `SigCgt`; empty: there is none.
[[nodiscard]] std::string status_field(int pid, const std::string& name);

}  // namespace meseta::docker
