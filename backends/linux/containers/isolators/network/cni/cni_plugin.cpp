#include "backends/linux/containers/isolators/network/cni/cni_plugin.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/mman.h>
#include <sys/syscall.h>
#include <sys/wait.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <sstream>
#include <thread>
#include <vector>

#include "backends/linux/containers/isolators/network/cni/cni_config.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/file_lock.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "engine/base/number_text.hpp"
#include "engine/base/try.hpp"
#include "engine/resources/text_cursor.hpp"
#include "text/text_encoding.hpp"

namespace meseta {

namespace {

// The most bytes that a plugin may write to stdout, and also to stderr.
constexpr std::size_t kPluginOutputMax = kJsonSizeMax;
// The most bytes of a plugin's error message that are reported.
constexpr std::size_t kPluginMessageMax = 1'000;
// The number of the descriptor at which a plugin inherits the container's lock.
constexpr int kPluginLock = 3;

class PluginDeadline {
 public:
  explicit PluginDeadline(Duration span)
      : end_(std::chrono::steady_clock::now() + std::chrono::nanoseconds(span.ns)) {}

  [[nodiscard]] int left_ms() const {
    const auto left =
        std::chrono::ceil<std::chrono::milliseconds>(end_ - std::chrono::steady_clock::now());
    return std::max(static_cast<int>(left.count()), 0);
  }

 private:
  std::chrono::steady_clock::time_point end_;
};

// A pipe that collects a plugin's output. The agent keeps both ends open and waits for the plugin
// to exit. It cannot wait for the end of the pipe, because a daemon that the plugin started may
// keep the pipe open.
struct PluginOutput {
  Descriptor reader;
  Descriptor writer;
  std::string text;

  [[nodiscard]] bool open() {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) return false;
    reader = Descriptor(ends[0]);
    writer = Descriptor(ends[1]);
    return fcntl(reader.get(), F_SETFL, O_NONBLOCK) == 0;
  }

  // Appends the available output to `text`. Returns false if the plugin has written too much.
  [[nodiscard]] bool read_available() {
    std::array<char, 4'096> part{};
    while (text.size() <= kPluginOutputMax) {
      const ssize_t size = read(reader.get(), part.data(), part.size());
      if (size <= 0) return true;
      text.append(part.data(), static_cast<std::size_t>(size));
    }
    return false;
  }
};

struct PluginStreams {
  // The plugin's stdin. It is a file instead of a pipe, so that the agent does not have to wait for
  // the plugin to read it.
  Descriptor input;
  PluginOutput output;
  PluginOutput errors;

  [[nodiscard]] Result<void> open(const std::string& text) {
    input = Descriptor(memfd_create("cni", MFD_CLOEXEC));
    const bool written =
        input.get() >= 0 && pwrite(input.get(), text.data(), text.size(), 0) == std::ssize(text);
    if (written && output.open() && errors.open()) return {};
    return refuse(strerror(errno));
  }

  // Collects the output until the process `pid` exits. After an error, such as a timeout, the
  // plugin may still be running.
  [[nodiscard]] Result<void> read_until_exit(int pid, Duration timeout) {
    const Descriptor process(static_cast<int>(syscall(SYS_pidfd_open, pid, 0)));
    if (process.get() < 0) return refuse(strerror(errno));
    for (const PluginDeadline deadline(timeout); deadline.left_ms() > 0;) {
      std::array<pollfd, 3> all{{{process.get(), POLLIN, 0},
                                 {output.reader.get(), POLLIN, 0},
                                 {errors.reader.get(), POLLIN, 0}}};
      poll(all.data(), all.size(), deadline.left_ms());
      if (!output.read_available() || !errors.read_available()) {
        return refuse("more than " + std::to_string(kPluginOutputMax) + " bytes of output");
      }
      if (all[0].revents != 0) return {};
    }
    return refuse("no answer within " + print_duration(timeout.ns) +
                  " (--network-cni-plugin-timeout)");
  }

  // Returns the error message of a failed plugin. A plugin should report errors as JSON on stdout.
  // If it did not, as after a crash, the message has its exit status and raw output.
  [[nodiscard]] std::string failure(int status) const {
    const JsonValue error = parse_json(output.text).value_or(JsonValue());
    std::string message = string_field(error, "msg");
    std::string details = string_field(error, "details");
    if (message.empty()) {
      message = WIFEXITED(status) ? "exit status " + std::to_string(WEXITSTATUS(status))
                                  : "signal " + std::to_string(WTERMSIG(status));
      details = errors.text + output.text;
    }
    message = (details.empty() ? message : message + ": " + details).substr(0, kPluginMessageMax);
    std::replace_if(message.begin(), message.end(), is_blank_or_control, ' ');
    return message.substr(0, std::min(find_non_utf8(message), message.find_last_not_of(' ') + 1));
  }
};

void kill_plugins_with(const std::string& lock) {
  for (const auto& [pid, process] : read_processes()) {
    const std::string file = "/proc/" + std::to_string(pid) + "/fd/" + std::to_string(kPluginLock);
    std::error_code error;
    if (pid != getpid() && std::filesystem::read_symlink(file, error) == lock) ::kill(pid, SIGKILL);
  }
}

Result<Descriptor> take_plugin_lock(const std::string& path, Duration timeout) {
  if (path.empty()) return Descriptor();
  const PluginDeadline deadline(timeout);
  while (is_locked(path) && deadline.left_ms() > 0) {
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  if (is_locked(path)) kill_plugins_with(path);
  return await_lock(path).transform([](int file) { return Descriptor(file); });
}

// Returns the environment for a plugin. The system folders are added to PATH, because plugins run
// programs such as iptables, which the PATH of a system service may not include.
std::vector<std::string> plugin_variables(const CniCall& call) {
  const char* const path = std::getenv("PATH");
  const std::string own = path == nullptr || *path == '\0' ? "" : std::string(path) + ":";
  return {"CNI_COMMAND=" + call.command,      "CNI_CONTAINERID=" + call.container,
          "CNI_NETNS=" + call.namespace_path, "CNI_IFNAME=" + call.interface,
          "CNI_PATH=" + call.folders,         "PATH=" + own + "/usr/sbin:/usr/bin:/sbin:/bin"};
}

Result<int> spawn_plugin(const std::string& program, const CniCall& call,
                         const PluginStreams& streams, int lock) {
  Spawn spawn;
  spawn.use_default_signals();
  posix_spawn_file_actions_t* const actions = spawn.actions();
  posix_spawn_file_actions_adddup2(actions, streams.input.get(), STDIN_FILENO);
  posix_spawn_file_actions_adddup2(actions, streams.output.writer.get(), STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(actions, streams.errors.writer.get(), STDERR_FILENO);
  if (lock >= 0) posix_spawn_file_actions_adddup2(actions, lock, kPluginLock);
  posix_spawn_file_actions_addclosefrom_np(actions, lock >= 0 ? kPluginLock + 1 : kPluginLock);
  return spawn.run({program}, plugin_variables(call));
}

}  // namespace

Result<std::string> find_cni_plugin(const std::string& plugin, const std::string& folders) {
  std::istringstream list(folders);
  for (std::string path; std::getline(list, path, ':');) {
    path.append("/").append(plugin);
    if (access(path.c_str(), X_OK) == 0) return path;
  }
  return refuse("no executable plugin '" + plugin + "' in " + folders +
                " (--network-cni-plugins-dir)");
}

Result<std::string> CniCall::run(const std::string& plugin, const std::string& input) const {
  const auto program = find_cni_plugin(plugin, folders);
  TRY(program);
  const auto held = take_plugin_lock(lock, timeout);
  TRY(held);
  PluginStreams streams;
  TRY(streams.open(input));
  const auto pid = spawn_plugin(*program, *this, streams, held->get());
  TRY(pid);
  const auto ended = streams.read_until_exit(*pid, timeout);
  // Kill the whole process group, which includes any plugins that this plugin has started.
  if (!ended) ::kill(-*pid, SIGKILL);
  int status = 0;
  while (waitpid(*pid, &status, 0) < 0 && errno == EINTR) continue;
  // Unlock explicitly, because a daemon that the plugin started would otherwise keep holding the
  // lock.
  if (held->get() >= 0) flock(held->get(), LOCK_UN);
  TRY(ended);
  if (status != 0) return refuse(streams.failure(status));
  return std::move(streams.output.text);
}

}  // namespace meseta
