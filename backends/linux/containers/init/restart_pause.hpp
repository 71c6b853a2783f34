// A RestartPause is the wait before a program that has failed starts again in its container.
//
// The wait doubles from 1 s to 32 s. It is 1 s again after the program has run for over 32 s.
#pragma once

#include <chrono>
#include <string>

#include "backends/linux/containers/common/plan.hpp"

namespace meseta::init {

class RestartPause {
 public:
  // Opens files of the host, so it comes before the container's file system is entered.
  RestartPause(const std::string& folder, const ContainerPlan& plan);

  // Tells the task's log and the agent how the program has ended. False: SIGTERM or SIGQUIT has
  // come, which must be blocked.
  [[nodiscard]] bool wait(const std::string& end);

 private:
  [[nodiscard]] unsigned long kills_of_cgroup() const;

  int counts_file_ = -1;
  int events_file_ = -1;  // Of the cgroup for memory.
  unsigned long restarts_ = 0;
  unsigned long memory_kills_ = 0;
  unsigned long kills_seen_ = 0;
  std::chrono::seconds next_{1};
  std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
};

}  // namespace meseta::init
