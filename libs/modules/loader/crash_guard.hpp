// CrashGuard catches crashes while it exists, and prints a message that names the module that
// caused the crash.
//
// After a crash, nothing in the process can be trusted. So the handler only prints one line and
// exits with status 2, the status for bad input. Use a guard only during the start of a program,
// while it has a single thread.
#pragma once

#include <array>
#include <csignal>
#include <string>
#include <vector>

namespace meseta {

class CrashGuard {
 public:
  explicit CrashGuard(const std::string& message);
  CrashGuard(const CrashGuard&) = delete;
  CrashGuard& operator=(const CrashGuard&) = delete;
  ~CrashGuard();

 private:
  static constexpr std::array kSignals{SIGSEGV, SIGBUS, SIGILL, SIGFPE, SIGABRT, SIGTRAP};

  std::string line_;
  const std::string* outer_line_;
  // An alternate signal stack, so that the handler can also run after a stack overflow.
  std::vector<char> stack_;
  stack_t outer_stack_{};
  std::array<struct sigaction, kSignals.size()> outer_actions_{};
};

}  // namespace meseta
