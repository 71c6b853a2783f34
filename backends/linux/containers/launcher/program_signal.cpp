#include "backends/linux/containers/launcher/program_signal.hpp"

#include <sys/wait.h>

#include <cerrno>
#include <chrono>
#include <csignal>
#include <cstdlib>
#include <map>
#include <thread>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr Duration kInnerKillTimeout = seconds(10);

std::string proc_text(int pid, const char* file) {
  return read_file("/proc/" + std::to_string(pid) + "/" + file).value_or("");
}

// Returns the last value on the line `key` of `status`, the text of /proc/PID/status.
std::string proc_value(const std::string& status, const std::string& key) {
  const std::size_t begin = ("\n" + status).find("\n" + key + ":\t");
  if (begin == std::string::npos) return "";
  const std::string line = status.substr(begin, status.find('\n', begin) - begin);
  return line.substr(line.rfind('\t') + 1);
}

enum class Disposition : std::uint8_t { Handles, Ignores, Unprepared };

Disposition disposition_of(int pid, int signal) {
  const std::string status = proc_text(pid, "status");
  const auto has = [&](const char* set) {
    return (std::strtoull(proc_value(status, set).c_str(), nullptr, 16) >> (signal - 1) & 1U) != 0;
  };
  const std::string line = proc_text(pid, "cmdline");
  const std::string path = line.substr(0, line.find('\0'));
  const std::string name = path.substr(path.rfind('/') + 1);
  if (name == "meseta-init" || name == "docker-init") return Disposition::Unprepared;
  if (name == "sh" || name == "ash" || name == "dash" || name == "bash") {
    // Only a trap counts for a shell. It catches SIGINT even without a trap, and blocks all signals
    // while it forks.
    return has("SigCgt") && signal != SIGINT ? Disposition::Handles : Disposition::Unprepared;
  }
  // A program may ignore the signal temporarily while it reloads.
  if (has("SigIgn")) return Disposition::Ignores;
  // While a process is in sigwait(3), the signals that it waits for are not shown as blocked.
  const bool waits = proc_text(pid, "wchan").find("sigtimedwait") != std::string::npos;
  return has("SigCgt") || has("SigBlk") || waits ? Disposition::Handles : Disposition::Unprepared;
}

Result<std::vector<int>> find_receivers(const HostLauncher::StartedContainer& container,
                                        int signal) {
  std::multimap<int, int> children;
  for (const auto& [pid, process] : read_processes()) {
    if (process.state != 'Z') children.emplace(process.parent, pid);
  }
  std::vector<int> unseen;
  const auto descend = [&](int pid) {
    while (const auto child = children.extract(pid)) unseen.push_back(child.mapped());
  };
  const std::string of_docker = container.folder + init_protocol::kDockerFile;
  if (const auto first = read_file(of_docker)) {
    unseen.push_back(static_cast<int>(std::strtol(first->c_str(), nullptr, 10)));
    const std::string id = read_file(of_docker + keeper_protocol::kIdFile).value_or("");
    if (docker::open_process(unseen.back(), id).get() < 0)
      return refuse("the agent cannot see the processes of the Docker container");
  } else if (container.init > 1) {
    descend(container.init);
  }
  std::vector<int> receivers;
  while (!unseen.empty()) {
    const int pid = unseen.back();
    unseen.pop_back();
    const Disposition reception = disposition_of(pid, signal);
    if (reception == Disposition::Handles) receivers.push_back(pid);
    if (reception == Disposition::Unprepared) descend(pid);
  }
  return receivers;
}

// Sends `signal` by running `kill` inside the container. An agent that is not root may not signal
// the processes of a Docker container's user directly.
bool kill_from_inside(const HostLauncher::StartedContainer& container, int signal,
                      const std::string& pids) {
  const auto helper =
      Spawn().run({container.program, init_protocol::kExec, std::to_string(container.init),
                   std::to_string(kInnerKillTimeout.ns), "/bin/sh", "-c",
                   "kill -" + std::to_string(signal) + pids},
                  {});
  if (!helper) return false;
  const auto end =
      std::chrono::steady_clock::now() + std::chrono::nanoseconds(kInnerKillTimeout.ns);
  int status = -1;
  while (waitpid(*helper, &status, WNOHANG) == 0) {
    if (std::chrono::steady_clock::now() > end) ::kill(*helper, SIGKILL);
    std::this_thread::sleep_for(std::chrono::milliseconds(5));
  }
  return status == 0;
}

}  // namespace

Result<std::vector<int>> signal_program(const HostLauncher::StartedContainer& container,
                                        int signal) {
  const auto receivers = find_receivers(container, signal);
  TRY(receivers);
  if (receivers->empty()) return refuse("none of the task's processes handles the signal");
  std::string denied;
  for (const int pid : *receivers) {
    if (::kill(pid, signal) != 0 && errno == EPERM)
      denied += " " + proc_value(proc_text(pid, "status"), "NSpid");
  }
  if (denied.empty() || kill_from_inside(container, signal, denied)) return *receivers;
  return refuse(
      "the agent is not permitted to send the signal, and `kill` failed inside the container");
}

bool is_busy(int pid) {
  const std::string state = proc_value(proc_text(pid, "status"), "State");
  return state.starts_with('R') || state.starts_with('D');
}

}  // namespace meseta
