// An ErrorPipe lets the process that is about to run a task's program report why the launch failed.
#pragma once

#include <string_view>

namespace meseta::init {

class ErrorPipe {
 public:
  // `pipe` is the write end of a pipe. If the task's program starts, the pipe is closed with
  // nothing written to it.
  explicit ErrorPipe(int pipe) : pipe_(pipe) {}

  // If `done` is false, reports `what` followed by the text of errno, and exits the process.
  void check(bool done, std::string_view what) const;
  // Reports the error, and ends this process.
  [[noreturn]] void fail(std::string_view error) const;

  [[nodiscard]] int descriptor() const { return pipe_; }

 private:
  int pipe_;
};

}  // namespace meseta::init
