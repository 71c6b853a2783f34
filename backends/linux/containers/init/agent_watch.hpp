// AgentWatch detects that a checkpointed task has run without an agent for too long.
#pragma once

#include <chrono>

namespace meseta::init {

class AgentWatch {
 public:
  // `life` is the argument LIFE of meseta-init, which init_protocol.hpp describes.
  explicit AgentWatch(const char* life);

  // Returns the number of seconds to wait between two calls of expired(). The interval is long,
  // because each check wakes this process up.
  [[nodiscard]] int poll_seconds() const;
  // Checks whether an agent is running. Returns true if no agent has been seen for longer than LIFE
  // allows.
  bool expired();

 private:
  const char* lock_ = nullptr;
  int seconds_max_ = 0;
  std::chrono::steady_clock::time_point last_seen_ = std::chrono::steady_clock::now();
};

}  // namespace meseta::init
