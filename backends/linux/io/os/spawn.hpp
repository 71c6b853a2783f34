// Spawn starts a meseta-init in a new session, with the signals blocked that it waits for.
//
// Its stdin is /dev/null. The caller adds its other descriptors to actions().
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
  // For other programs than an init: no signal is blocked or ignored.
  void use_default_signals();

  // The first argument is the path of the program. Returns the process id.
  [[nodiscard]] Result<int> run(std::vector<std::string> arguments,
                                std::vector<std::string> variables);

 private:
  posix_spawn_file_actions_t actions_{};
  posix_spawnattr_t attributes_{};
};

}  // namespace meseta
