#include "planning/run/crash_report.hpp"

#include <array>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <utility>

namespace meseta::planning {

namespace {

constexpr std::array kFatal{SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};

// Not all of this is allowed in a signal handler. At worst the process ends without the report.
void report_signal(int signal) {
  const CheckHook hook = install_check_hook({});  // A failed CHECK has called it already.
  if (hook.call != nullptr) {
    std::fprintf(stderr, "signal %d (%s)\n", signal, strsignal(signal));
    hook.call(hook.context);
    std::fflush(stderr);
  }
  std::raise(signal);  // The handler is gone, so this ends the process.
}

// A policy that recurses for ever leaves no room on the normal stack.
void report_signals() {
  static std::array<char, 1 << 18> stack;
  const stack_t other{.ss_sp = stack.data(), .ss_flags = 0, .ss_size = stack.size()};
  sigaltstack(&other, nullptr);
  for (const int signal : kFatal) {
    struct sigaction action {};
    // A sanitizer has handlers of its own.
    if (sigaction(signal, nullptr, &action) != 0 || action.sa_handler != SIG_DFL) continue;
    action.sa_handler = report_signal;
    action.sa_flags = static_cast<int>(SA_ONSTACK | SA_RESETHAND | SA_NODEFER);
    sigaction(signal, &action, nullptr);
  }
}

}  // namespace

CrashReport::CrashReport(std::string again, const Dispatcher& dispatcher)
    : again_(std::move(again)),
      dispatcher_(dispatcher),
      before_(install_check_hook({&CrashReport::print, this})) {
  report_signals();
}

CrashReport::~CrashReport() { install_check_hook(before_); }

void CrashReport::print(void* self) {
  const auto& report = *static_cast<const CrashReport*>(self);
  std::fprintf(stderr, "at event %llu of `%s`; the last events:\n%s",
               static_cast<unsigned long long>(report.dispatcher_.events()), report.again_.c_str(),
               report.dispatcher_.last_events().c_str());
}

}  // namespace meseta::planning
