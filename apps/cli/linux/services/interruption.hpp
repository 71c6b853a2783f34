// An Interruption lets a command clean up when Ctrl-C or SIGTERM ends it, whatever it waits for.
#pragma once

#include <atomic>
#include <functional>
#include <mutex>
#include <thread>

namespace meseta::cli {

class Interruption {
 public:
  // It must come before any other thread.
  Interruption();
  ~Interruption();
  Interruption(const Interruption&) = delete;
  Interruption& operator=(const Interruption&) = delete;

  // Replaces the clean-up, which runs on another thread. Then the signal ends the process. A second
  // signal does that at once.
  void on_signal(std::function<void()> clean_up);

 private:
  void watch();

  std::mutex mutex_;
  std::function<void()> clean_up_;
  std::atomic<bool> is_over_ = false;
  std::thread watcher_;
};

}  // namespace meseta::cli
