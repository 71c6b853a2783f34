#include "backends/linux/io/os/spawn.hpp"

#include <fcntl.h>

#include <csignal>
#include <cstring>

#include "backends/linux/io/os/pointers.hpp"

namespace meseta {

Spawn::Spawn() {
  posix_spawn_file_actions_init(&actions_);
  posix_spawn_file_actions_addopen(&actions_, 0, "/dev/null", O_RDONLY, 0);
  posix_spawnattr_init(&attributes_);
  sigset_t blocked;
  sigemptyset(&blocked);
  for (const int signal : {SIGCHLD, SIGTERM, SIGQUIT}) sigaddset(&blocked, signal);
  posix_spawnattr_setsigmask(&attributes_, &blocked);
  posix_spawnattr_setflags(&attributes_, POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSID);
}

Spawn::~Spawn() {
  posix_spawn_file_actions_destroy(&actions_);
  posix_spawnattr_destroy(&attributes_);
}

void Spawn::use_default_signals() {
  sigset_t signals;
  sigemptyset(&signals);
  posix_spawnattr_setsigmask(&attributes_, &signals);
  sigfillset(&signals);
  posix_spawnattr_setsigdefault(&attributes_, &signals);
  posix_spawnattr_setflags(&attributes_,
                           POSIX_SPAWN_SETSIGMASK | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSID);
}

Result<int> Spawn::run(std::vector<std::string> arguments, std::vector<std::string> variables) {
  pid_t pid = 0;
  const int error = posix_spawn(&pid, arguments.front().c_str(), &actions_, &attributes_,
                                pointers(arguments).data(), pointers(variables).data());
  if (error != 0) return refuse(arguments.front() + ": " + strerror(error));
  return pid;
}

}  // namespace meseta
