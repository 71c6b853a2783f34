// A RestartPause is the delay before a failed program is restarted in its container.
//
// The delay doubles with each restart, from 1 s up to 32 s. It is reset to 1 s when the program has
// run for more than 32 s.
#pragma once

#include <chrono>
#include <string>

#include "backends/linux/containers/common/plan.hpp"

namespace meseta::init {

class RestartPause {
 public:
  // The constructor opens files on the host, so call it before entering the container's file
  // system.
  RestartPause(const std::string& folder, const ContainerPlan& plan);

  // Reports the failure to the task's log and to the agent, and then waits for the delay. `end`
  // says how the program ended. Returns false if SIGTERM or SIGQUIT arrived. The caller must have
  // blocked both signals.
  [[nodiscard]] bool wait(const std::string& end);

 private:
  [[nodiscard]] unsigned long cgroup_oom_kills() const;

  int counts_file_ = -1;
  // The file of the memory cgroup that counts OOM kills, or -1 if there is none.
  int events_file_ = -1;
  unsigned long restarts_ = 0;
  unsigned long memory_kills_ = 0;
  unsigned long kills_seen_ = 0;
  std::chrono::seconds next_delay_{1};
  std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
};

}  // namespace meseta::init
