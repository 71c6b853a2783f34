// ErrorPipe is how a process that should become a task reports why it cannot.
#pragma once

#include <string_view>

namespace meseta::init {

class ErrorPipe {
 public:
  // The write end of a pipe. It is closed without a word once the task's program runs.
  explicit ErrorPipe(int pipe) : pipe_(pipe) {}

  // If not `done`: reports `what` could not be done and why (errno), and ends this process.
  void check(bool done, std::string_view what) const;
  // Reports the error, and ends this process.
  [[noreturn]] void fail(std::string_view error) const;

  [[nodiscard]] int descriptor() const { return pipe_; }

 private:
  int pipe_;
};

}  // namespace meseta::init
