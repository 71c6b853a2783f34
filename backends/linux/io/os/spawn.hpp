// Spawn starts a meseta-init process in a new session. The process starts with the signals that it
// waits for (SIGCHLD, SIGTERM and SIGQUIT) blocked.
//
// The process's stdin is /dev/null. The caller sets up its other descriptors through actions().
#pragma once

#include <spawn.h>

#include <string>
#include <vector>

#include "engine/base/result.hpp"

namespace meseta {

class Spawn {
 public:
  Spawn();
  ~Spawn();
  Spawn(const Spawn&) = delete;
  Spawn& operator=(const Spawn&) = delete;

  [[nodiscard]] posix_spawn_file_actions_t* actions() { return &actions_; }
  // Makes the process start with no signal blocked or ignored. Call it for any program other than
  // meseta-init.
  void use_default_signals();

  // Starts the process and returns its id. The first element of `arguments` is the path of the
  // program.
  [[nodiscard]] Result<int> run(std::vector<std::string> arguments,
                                std::vector<std::string> variables);

 private:
  posix_spawn_file_actions_t actions_{};
  posix_spawnattr_t attributes_{};
};

}  // namespace meseta
