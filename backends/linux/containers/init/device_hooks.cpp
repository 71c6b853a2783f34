#include "backends/linux/containers/init/device_hooks.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstring>

#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/pointers.hpp"

namespace meseta::init {

namespace {

constexpr const char* kHookInput = "/state.json";
constexpr const char* kHookOutput = "/output";

// Returns `path` as a JSON string. json_quoted() is not used, because it would link the JSON parser
// into meseta-init.
std::string quoted_path(const std::string& path) {
  constexpr const char* kDigits = "0123456789abcdef";
  std::string json = "\"";
  for (const char letter : path) {
    const auto byte = static_cast<unsigned char>(letter);
    if (byte < ' ' || letter == '"' || letter == '\\') {
      json += {'\\', 'u', '0', '0', kDigits[byte >> 4U], kDigits[byte & 15U]};
    } else {
      json += letter;
    }
  }
  return json + "\"";
}

// Replaces this process with the hook. The hook gets only its own environment, because the task's
// variables must not reach a program that runs as root.
[[noreturn]] void exec_hook(DeviceEdits::Hook hook, const std::string& bundle) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  setpgid(0, 0);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  signal(SIGPIPE, SIG_DFL);
  const int input = open((bundle + kHookInput).c_str(), O_RDONLY);
  const int output = open((bundle + kHookOutput).c_str(), O_WRONLY | O_CREAT | O_TRUNC, 0600);
  if (dup2(input, STDIN_FILENO) >= 0 && dup2(output, STDOUT_FILENO) >= 0 &&
      dup2(output, STDERR_FILENO) >= 0 && chdir(bundle.c_str()) == 0) {
    close_range(STDERR_FILENO + 1, UINT_MAX, 0);
    execve(hook.program.c_str(), pointers(hook.arguments).data(), pointers(hook.variables).data());
  }
  ErrorPipe(STDERR_FILENO).fail(strerror(errno));
}

// Returns ": " and the end of the hook's output as one line, for an error message. Returns an empty
// string if the hook printed nothing.
std::string hook_output_tail(const std::string& bundle) {
  constexpr std::size_t kBytesMax = 300;
  std::string text = text_of(bundle + kHookOutput);
  text.erase(text.find_last_not_of('\n') + 1);
  text.erase(0, text.size() - std::min(text.size(), kBytesMax));
  std::replace_if(
      text.begin(), text.end(), [](char c) { return c < ' ' || c > '~'; }, ' ');
  return text.empty() ? text : ": " + text;
}

void run_hook(const DeviceEdits::Hook& hook, const std::string& bundle, const ErrorPipe& errors) {
  const std::string name = "gpus: hook " + hook.program;
  const pid_t child = fork();
  if (child == 0) exec_hook(hook, bundle);
  errors.check(child > 0, name);
  const Descriptor process(static_cast<int>(syscall(SYS_pidfd_open, child, 0)));
  errors.check(process.get() >= 0, name);
  pollfd end{.fd = process.get(), .events = POLLIN, .revents = 0};
  // A hook that times out need not be killed here, because the init kills all processes after a
  // failed launch.
  if (poll(&end, 1, static_cast<int>(hook.timeout_seconds) * 1'000) != 1) {
    errors.fail(name + " took longer than its timeout of " + std::to_string(hook.timeout_seconds) +
                " s" + hook_output_tail(bundle));
  }
  int status = 0;
  errors.check(waitpid(child, &status, 0) == child, name);
  if (status == 0) return;
  errors.fail(name +
              (WIFEXITED(status) ? " exited with status " + std::to_string(WEXITSTATUS(status))
                                 : " was killed by signal " + std::to_string(WTERMSIG(status))) +
              hook_output_tail(bundle));
}

}  // namespace

void run_device_hooks(const DevicePlan& plan, const std::string& bundle, int root,
                      const ErrorPipe& errors) {
  if (plan.edits.hooks.empty()) return;
  std::array<char, PATH_MAX> path{};
  const std::string link = "/proc/self/fd/" + std::to_string(root);
  errors.check(readlink(link.c_str(), path.data(), path.size() - 1) > 0, link);
  const std::string head = R"({"ociVersion":"1.0.2",)";
  const std::string config = head + R"("root":{"path":)" + quoted_path(path.data()) + "}}";
  const std::string id = plan.cgroup.substr(plan.cgroup.rfind('/') + 1);
  const std::string state = head + R"("id":)" + quoted_path(id) + R"(,"status":"creating","pid":)" +
                            std::to_string(getpid()) + R"(,"bundle":)" + quoted_path(bundle) + "}";
  errors.check(
      write_file(bundle + "/config.json", config) && write_file(bundle + kHookInput, state),
      bundle);
  for (const DeviceEdits::Hook& hook : plan.edits.hooks) run_hook(hook, bundle, errors);
}

}  // namespace meseta::init
