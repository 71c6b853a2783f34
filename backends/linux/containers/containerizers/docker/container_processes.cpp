#include "backends/linux/containers/containerizers/docker/container_processes.hpp"

#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <csignal>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta::docker {

Descriptor open_process(int pid, const std::string& id) {
  // Only a complete id is accepted, because a partial id could match other cgroups.
  constexpr std::size_t kIdDigits = 64;
  if (id.size() != kIdDigits) return Descriptor();
  Descriptor process(static_cast<int>(syscall(SYS_pidfd_open, pid, 0)));
  const auto cgroups = read_file("/proc/" + std::to_string(pid) + "/cgroup");
  if (!cgroups || cgroups->find(id) == std::string::npos) return Descriptor();
  return process;
}

bool signal_process(const Descriptor& process, int signal) {
  return syscall(SYS_pidfd_send_signal, process.get(), signal, nullptr, 0) == 0;
}

void kill_processes(const std::string& folder) {
  const auto id = read_file(folder + init_protocol::kDockerFile + keeper_protocol::kIdFile);
  if (!id) return;
  int wait_ms = 1'000;
  for (const auto& [pid, state] : read_processes()) {
    const Descriptor process = open_process(pid, *id);
    if (!signal_process(process, SIGKILL)) continue;
    pollfd ended{.fd = process.get(), .events = POLLIN, .revents = 0};
    // After one timeout, stop waiting, because the other processes may be stuck too.
    if (poll(&ended, 1, wait_ms) == 0) wait_ms = 0;
  }
}

}  // namespace meseta::docker
