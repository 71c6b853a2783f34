// CHECK is an assertion that is active in every build.
//
// A failed CHECK always means a bug in Meseta, never invalid input or a failure of the system. It
// prints the expression and its source line, calls the hook of the running event loop, and aborts.
// The hook prints what a stack trace does not show: the seed, the event number and the last events.
#pragma once

namespace meseta {

// A function that a failed CHECK calls before it aborts. The function must do nothing except print.
struct CheckHook {
  void (*call)(void* context) = nullptr;
  void* context = nullptr;
};

// Installs a hook for this thread. Returns the previous hook, which the caller must restore.
CheckHook install_check_hook(CheckHook hook);

[[noreturn]] void check_failed(const char* expression, const char* file, int line);

}  // namespace meseta

#define CHECK(condition)                             \
  (__builtin_expect(static_cast<bool>(condition), 1) \
       ? static_cast<void>(0)                        \
       : ::meseta::check_failed(#condition, __FILE__, __LINE__))
