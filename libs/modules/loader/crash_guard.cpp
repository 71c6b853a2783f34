#include "modules/loader/crash_guard.hpp"

#include <unistd.h>

#include <cstring>
#include <string_view>
#include <utility>

namespace meseta {

namespace {

constexpr std::size_t kHandlerStackBytes = 128U << 10U;
constexpr int kCrashStatus = 2;

const std::string* crash_line = nullptr;

void report_crash(int signal) {
  for (const std::string_view part :
       {std::string_view(*crash_line), std::string_view(sigdescr_np(signal)), {")\n"}}) {
    if (write(STDERR_FILENO, part.data(), part.size()) < 0) break;
  }
  _exit(kCrashStatus);
}

}  // namespace

CrashGuard::CrashGuard(const std::string& message)
    : line_("meseta: " + message + " ("),
      outer_line_(std::exchange(crash_line, &line_)),
      stack_(kHandlerStackBytes) {
  const stack_t stack{.ss_sp = stack_.data(), .ss_flags = 0, .ss_size = stack_.size()};
  sigaltstack(&stack, &outer_stack_);
  struct sigaction action {};
  action.sa_handler = report_crash;
  action.sa_flags = SA_ONSTACK;
  for (std::size_t i = 0; i < kSignals.size(); ++i) {
    sigaction(kSignals[i], &action, &outer_actions_[i]);
  }
}

CrashGuard::~CrashGuard() {
  for (std::size_t i = 0; i < kSignals.size(); ++i) {
    sigaction(kSignals[i], &outer_actions_[i], nullptr);
  }
  sigaltstack(&outer_stack_, nullptr);
  crash_line = outer_line_;
}

}  // namespace meseta
