// CrashGuard is the scope in which a crash names the module that caused it.
//
// After a crash nothing in the process can be trusted. So it prints one line and exits with the
// status of bad input, 2. Guards are for the start of a program, while it has a single thread.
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
  std::vector<char> stack_;  // The handler also runs after an endless recursion.
  stack_t outer_stack_{};
  std::array<struct sigaction, kSignals.size()> outer_actions_{};
};

}  // namespace meseta
