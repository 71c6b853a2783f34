#include "backends/linux/containers/init/restart_pause.hpp"

#include <algorithm>
#include <csignal>
#include <cstdio>

namespace meseta::init {

bool RestartPause::wait(const std::string& end) {
  constexpr std::chrono::seconds kPauseMax{32};
  if (std::chrono::steady_clock::now() - started_ > kPauseMax) next_ = std::chrono::seconds(1);
  const timespec pause{.tv_sec = next_.count(), .tv_nsec = 0};
  std::fprintf(stderr, "meseta: the program has failed (%s), and starts again in %d s\n",
               end.substr(0, end.find('\n')).c_str(), static_cast<int>(next_.count()));
  next_ = std::min(next_ * 2, kPauseMax);
  sigset_t ends;
  sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGQUIT}) sigaddset(&ends, signal);
  const bool is_asked = sigtimedwait(&ends, nullptr, &pause) > 0;
  started_ = std::chrono::steady_clock::now();
  return !is_asked;
}

}  // namespace meseta::init
