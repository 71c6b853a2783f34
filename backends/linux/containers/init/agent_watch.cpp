#include "backends/linux/containers/init/agent_watch.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <cstring>

#include "backends/linux/containers/common/init_protocol.hpp"

namespace meseta::init {

AgentWatch::AgentWatch(const char* life) {
  const char* const file = std::strchr(life, init_protocol::kLifeLock);
  if (file == nullptr) return;
  lock_ = file + 1;
  seconds_max_ = std::atoi(life);
}

int AgentWatch::poll_seconds() const {
  return lock_ == nullptr ? 3600 : std::clamp(seconds_max_ / 10, 1, 60);
}

bool AgentWatch::expired() {
  if (lock_ == nullptr) return false;
  const int file = open(lock_, O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  const bool agent = file >= 0 && flock(file, LOCK_SH | LOCK_NB) != 0;
  if (file >= 0) close(file);
  const auto now = std::chrono::steady_clock::now();
  if (agent) last_seen_ = now;
  return now - last_seen_ >= std::chrono::seconds(seconds_max_);
}

}  // namespace meseta::init
