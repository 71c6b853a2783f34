#include "backends/linux/containers/init/restart_pause.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "backends/linux/containers/common/init_protocol.hpp"

namespace meseta::init {

RestartPause::RestartPause(const std::string& folder, const ContainerPlan& plan) {
  if (!plan.restarts) return;
  counts_file_ = open((folder + init_protocol::kRestartsFile).c_str(),
                      O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    for (const char* name : {"/memory.events", "/memory.oom_control"}) {
      if (events_file_ < 0)
        events_file_ = open((cgroup.folder + name).c_str(), O_RDONLY | O_CLOEXEC);
    }
  }
}

unsigned long RestartPause::cgroup_oom_kills() const {
  constexpr std::string_view kKey = "\noom_kill ";
  std::array<char, 512> text{};
  if (pread(events_file_, text.data(), text.size() - 1, 0) < 0) return 0;
  const std::size_t at = std::string_view(text.data()).find(kKey);
  return at == std::string_view::npos ? 0 : std::strtoul(&text.at(at + kKey.size()), nullptr, 10);
}

bool RestartPause::wait(const std::string& end) {
  const unsigned long kills = cgroup_oom_kills();
  const bool for_memory = std::exchange(kills_seen_, kills) < kills;
  if (for_memory) ++memory_kills_;
  const std::string counts =
      std::to_string(++restarts_) + " " + std::to_string(memory_kills_) + "\n";
  static_cast<void>(pwrite(counts_file_, counts.data(), counts.size(), 0));
  constexpr std::chrono::seconds kPauseMax{32};
  if (std::chrono::steady_clock::now() - started_ > kPauseMax)
    next_delay_ = std::chrono::seconds(1);
  const timespec pause{.tv_sec = next_delay_.count(), .tv_nsec = 0};
  std::fprintf(stderr, "meseta: the program failed (%s); restarting in %d s\n",
               for_memory ? "killed for memory" : end.substr(0, end.find('\n')).c_str(),
               static_cast<int>(next_delay_.count()));
  next_delay_ = std::min(next_delay_ * 2, kPauseMax);
  sigset_t ends;
  sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGQUIT}) sigaddset(&ends, signal);
  const bool is_asked = sigtimedwait(&ends, nullptr, &pause) > 0;
  started_ = std::chrono::steady_clock::now();
  return !is_asked;
}

}  // namespace meseta::init
