// AgentWatch tells when a checkpointed task has been without an agent for too long.
#pragma once

#include <chrono>

namespace meseta::init {

class AgentWatch {
 public:
  // `life`: see LIFE in init_protocol.hpp.
  explicit AgentWatch(const char* life);

  // Seconds between two looks. Few looks, as each wakes this process up.
  [[nodiscard]] int pause() const;
  // Looks for the agent. True: there was none for longer than allowed.
  bool expired();

 private:
  const char* lock_ = nullptr;
  int seconds_max_ = 0;
  std::chrono::steady_clock::time_point seen_ = std::chrono::steady_clock::now();
};

}  // namespace meseta::init
