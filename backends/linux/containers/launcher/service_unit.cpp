#include "backends/linux/containers/launcher/service_unit.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <csignal>
#include <mutex>
#include <thread>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

// The path comes from a line such as `1:name=systemd:PATH`, or from `0::PATH` if there is no such
// line.
std::string_view systemd_path(std::string_view cgroups) {
  std::string_view path;
  while (!cgroups.empty()) {
    const std::string_view line = cgroups.substr(0, cgroups.find('\n'));
    cgroups.remove_prefix(std::min(cgroups.size(), line.size() + 1));
    constexpr std::string_view kOwn = ":name=systemd:";
    if (const std::size_t own = line.find(kOwn); own != std::string_view::npos) {
      return line.substr(own + kOwn.size());
    }
    if (line.starts_with("0::")) path = line.substr(3);
  }
  return path;
}

namespace {

// Starts a program whose standard output goes to `output`. Returns its pid, or 0 if it cannot be
// started.
pid_t start(std::vector<std::string> arguments, int output) {
  std::vector<char*> pointers;
  pointers.reserve(arguments.size() + 1);
  for (std::string& argument : arguments) pointers.push_back(argument.data());
  pointers.push_back(nullptr);
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_addopen(&actions, STDIN_FILENO, "/dev/null", O_RDONLY, 0);
  posix_spawn_file_actions_adddup2(&actions, output, STDOUT_FILENO);
  posix_spawn_file_actions_addopen(&actions, STDERR_FILENO, "/dev/null", O_WRONLY, 0);
  posix_spawn_file_actions_addclosefrom_np(&actions, STDERR_FILENO + 1);
  posix_spawnattr_t attributes;
  posix_spawnattr_init(&attributes);
  sigset_t none;
  sigemptyset(&none);
  posix_spawnattr_setsigmask(&attributes, &none);
  posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSID | POSIX_SPAWN_SETSIGMASK);
  pid_t pid = 0;
  const int error =
      posix_spawnp(&pid, pointers.front(), &actions, &attributes, pointers.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  posix_spawnattr_destroy(&attributes);
  return error == 0 ? pid : 0;
}

}  // namespace

// The cgroup path looks like `/system.slice/meseta-agent.service` or
// `/user.slice/.../user@1000.service/app.slice/a.service`. A service can have its own cgroups below
// that path. A process in a scope belongs to no service, because a scope holds processes that
// systemd did not start.
std::optional<ServiceUnit> ServiceUnit::find(std::string_view cgroups) {
  std::string_view path = systemd_path(cgroups);
  std::optional<ServiceUnit> found;
  while (!path.empty()) {
    const std::string_view name = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(path.size(), name.size() + 1));
    if (name.ends_with(".scope")) found.reset();
    if (!name.ends_with(".service")) continue;
    const bool of_user = found && found->name.starts_with("user@");
    found = {.name = std::string(name), .is_user_unit = of_user};
  }
  return found;
}

std::string ServiceUnit::property(const std::string& key, const std::string& systemctl,
                                  Duration patience) const {
  std::array<int, 2> pipe{};
  if (pipe2(pipe.data(), O_CLOEXEC) != 0) return {};
  const Descriptor read_end(pipe[0]);
  Descriptor write_end(pipe[1]);
  std::vector<std::string> command{systemctl, "show", "--property=" + key, "--", name};
  if (is_user_unit) command.insert(command.begin() + 1, "--user");
  const pid_t pid = start(std::move(command), write_end.get());
  write_end = Descriptor();
  if (pid == 0) return {};
  // One small read is enough, because systemctl prints one short line in a single write.
  std::array<char, 64> text{};
  pollfd answer{.fd = read_end.get(), .events = POLLIN, .revents = 0};
  const bool answered = poll(&answer, 1, static_cast<int>(patience / milliseconds(1))) == 1;
  const ssize_t size = answered ? read(read_end.get(), text.data(), text.size()) : 0;
  kill(pid, SIGKILL);
  waitpid(pid, nullptr, 0);
  std::string_view line(text.data(), static_cast<std::size_t>(std::max<ssize_t>(size, 0)));
  line = line.substr(0, line.find('\n'));
  return std::string(line.starts_with(key + "=") ? line.substr(key.size() + 1) : "");
}

Result<void> ServiceUnit::start_scope(const std::string& scope, const std::string& folder) const {
  static std::mutex mutex;
  const std::scoped_lock lock(mutex);
  const auto runs = [&] {
    return read_file(folder + "/cgroup.events").value_or("").find("populated 1") !=
           std::string::npos;
  };
  if (runs()) return {};
  const Descriptor nowhere(open("/dev/null", O_WRONLY | O_CLOEXEC));
  // With `Before`, systemd stops the agent before the scope at a shutdown, so the agent cannot
  // start the scope again.
  const pid_t pid =
      start({"systemd-run", is_user_unit ? "--user" : "--system", "--scope", "--collect",
             "--unit=" + scope, "--slice=-.slice", "--description=Meseta containers",
             "--property=Delegate=yes", "--property=TasksMax=infinity", "--property=Before=" + name,
             "env", "-i", "/bin/sh", "-c", "cd /; sleep infinity &"},
            nowhere.get());
  if (pid == 0) return refuse("cannot run systemd-run to start " + scope);
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::seconds(30);
  while (waitpid(pid, nullptr, WNOHANG) == 0) {
    if (std::chrono::steady_clock::now() > deadline) kill(pid, SIGKILL);
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  if (runs()) return {};
  return refuse("systemd-run did not start " + scope + " in " + folder);
}

bool kills_tasks(std::string_view kill_mode) {
  return kill_mode == "control-group" || kill_mode == "mixed";
}

}  // namespace meseta
