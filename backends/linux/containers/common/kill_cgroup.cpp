#include "backends/linux/containers/common/kill_cgroup.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <ctime>
#include <string_view>

namespace meseta {

namespace {

constexpr timespec kKillPollInterval{.tv_sec = 0, .tv_nsec = 1'000'000};
constexpr int kFreezePollsMax = 100;

// Freezer names the files and values that freeze and thaw a cgroup. kFreezers has one entry for
// each cgroup version.
struct Freezer {
  const char* file;
  const char* freeze;
  const char* thaw;
  const char* state;
  const char* frozen;
};
constexpr Freezer kFreezers[]{{"/freezer.state", "FROZEN", "THAWED", "/freezer.state", "FROZEN\n"},
                              {"/cgroup.freeze", "1", "0", "/cgroup.events", "frozen 1\n"}};

const Freezer* freezer_of(const std::string& folder) {
  for (const Freezer& each : kFreezers) {
    if (access((folder + each.file).c_str(), F_OK) == 0) return &each;
  }
  return nullptr;
}

bool write_to(const std::string& path, std::string_view text) {
  const int file = open(path.c_str(), O_WRONLY | O_CLOEXEC);
  if (file < 0) return false;
  const bool written = write(file, text.data(), text.size()) > 0;
  close(file);
  return written;
}

std::string text_of(const std::string& path) {
  std::string text;
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC);
  char part[4096];
  for (ssize_t size = 0; file >= 0 && (size = read(file, part, sizeof part)) > 0;) {
    text.append(part, static_cast<std::size_t>(size));
  }
  if (file >= 0) close(file);
  return text;
}

void kill_each(const std::string& processes) {
  for (std::size_t at = 0; at < processes.size(); at = processes.find('\n', at) + 1) {
    const int pid = std::atoi(processes.c_str() + at);
    if (pid > 0) kill(pid, SIGKILL);
  }
}

}  // namespace

void kill_cgroup(const std::string& folder) {
  const std::string processes = folder + "/cgroup.procs";
  // `cgroup.kill` exists in cgroups version 2, since Linux 5.14.
  const bool at_once = write_to(folder + "/cgroup.kill", "1");
  const Freezer* const freezer = at_once ? nullptr : freezer_of(folder);
  if (!at_once && freezer == nullptr) return;
  while (!text_of(processes).empty()) {
    if (freezer != nullptr) {
      // While the cgroup is frozen, its processes cannot fork. They receive SIGKILL before they can
      // run again.
      write_to(folder + freezer->file, freezer->freeze);
      const std::string state = folder + freezer->state;
      for (int i = 0; i < kFreezePollsMax; ++i) {
        if (text_of(state).find(freezer->frozen) != std::string::npos) break;
        nanosleep(&kKillPollInterval, nullptr);
      }
      kill_each(text_of(processes));
      write_to(folder + freezer->file, freezer->thaw);
    }
    nanosleep(&kKillPollInterval, nullptr);
  }
}

}  // namespace meseta
