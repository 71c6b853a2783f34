// Interruption lets a command clean up when SIGINT, SIGTERM or SIGHUP ends it, even while the
// command is blocked.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <thread>

namespace meseta::cli {

class Interruption {
 public:
  // The constructor blocks the signals, so it must run before any other thread is started.
  Interruption();
  ~Interruption();
  Interruption(const Interruption&) = delete;
  Interruption& operator=(const Interruption&) = delete;

  // Sets the function that runs, on another thread, when a signal arrives. After the function
  // returns, the signal ends the process. A second signal ends the process immediately.
  void on_signal(std::function<void()> clean_up);

 private:
  void watch();

  std::mutex mutex_;
  std::function<void()> clean_up_;
  std::atomic<bool> has_ended_ = false;
  std::thread watcher_;
};

}  // namespace meseta::cli
