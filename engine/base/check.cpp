#include "engine/base/check.hpp"

#include <cstdio>
#include <cstdlib>

namespace meseta {

namespace {

// The hook of this thread. It has to be a global variable, because a failed CHECK has no object
// from which to get the hook.
thread_local CheckHook installed_hook;

}  // namespace

CheckHook install_check_hook(CheckHook hook) {
  const CheckHook replaced = installed_hook;
  installed_hook = hook;
  return replaced;
}

void check_failed(const char* expression, const char* file, int line) {
  std::fprintf(stderr, "%s:%d: CHECK failed: %s\n", file, line, expression);
  // Uninstall the hook before calling it, so that a CHECK that fails inside the hook does not call
  // the hook again.
  const CheckHook hook = install_check_hook({});
  if (hook.call != nullptr) hook.call(hook.context);
  std::fflush(stderr);
  std::abort();
}

}  // namespace meseta
