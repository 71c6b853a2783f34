// A RestartPause is the wait before a program that has failed starts again in its container.
//
// The wait doubles from 1 s to 32 s. It is 1 s again after the program has run for over 32 s.
#pragma once

#include <chrono>
#include <string>

namespace meseta::init {

class RestartPause {
 public:
  // Tells the task's log how the program has ended. False: SIGTERM or SIGQUIT has come, which must
  // be blocked.
  [[nodiscard]] bool wait(const std::string& end);

 private:
  std::chrono::seconds next_{1};
  std::chrono::steady_clock::time_point started_ = std::chrono::steady_clock::now();
};

}  // namespace meseta::init
