#include "planning/run/crash_report.hpp"

#include <array>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <utility>

namespace meseta::planning {

namespace {

constexpr std::array kFatal{SIGSEGV, SIGBUS, SIGFPE, SIGILL, SIGABRT};

// The handler for fatal signals. Not all of its calls are async-signal-safe, but at worst the
// process ends without printing the report.
void report_signal(int signal) {
  // Take the hook and remove it. If a failed CHECK raised this signal, the CHECK has already
  // printed the report, and the hook is empty.
  const CheckHook hook = install_check_hook({});
  if (hook.call != nullptr) {
    std::fprintf(stderr, "signal %d (%s)\n", signal, strsignal(signal));
    hook.call(hook.context);
    std::fflush(stderr);
  }
  std::raise(signal);  // SA_RESETHAND has removed this handler, so the signal now ends the process.
}

// Installs the handler for fatal signals. The handler runs on a separate stack, because infinite
// recursion in a policy leaves no space on the normal stack.
void install_signal_handlers() {
  static std::array<char, 1 << 18> stack;
  const stack_t other{.ss_sp = stack.data(), .ss_flags = 0, .ss_size = stack.size()};
  sigaltstack(&other, nullptr);
  for (const int signal : kFatal) {
    struct sigaction action {};
    // Keep an existing handler, such as that of a sanitizer.
    if (sigaction(signal, nullptr, &action) != 0 || action.sa_handler != SIG_DFL) continue;
    action.sa_handler = report_signal;
    action.sa_flags = static_cast<int>(SA_ONSTACK | SA_RESETHAND | SA_NODEFER);
    sigaction(signal, &action, nullptr);
  }
}

}  // namespace

CrashReport::CrashReport(std::string again, const Dispatcher& dispatcher)
    : rerun_command_(std::move(again)),
      dispatcher_(dispatcher),
      previous_hook_(install_check_hook({&CrashReport::print, this})) {
  install_signal_handlers();
}

CrashReport::~CrashReport() { install_check_hook(previous_hook_); }

void CrashReport::print(void* self) {
  const auto& report = *static_cast<const CrashReport*>(self);
  std::fprintf(stderr, "at event %llu of `%s`; the last events:\n%s",
               static_cast<unsigned long long>(report.dispatcher_.events()),
               report.rerun_command_.c_str(), report.dispatcher_.last_events().c_str());
}

}  // namespace meseta::planning
