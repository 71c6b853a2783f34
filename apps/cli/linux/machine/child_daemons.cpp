#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <chrono>
#include <csignal>
#include <filesystem>
#include <map>
#include <thread>

#include "backends/linux/io/os/programs.hpp"
#include "cli/flags/exit_status.hpp"
#include "cli/linux/machine/machine_daemons.hpp"
#include "engine/base/try.hpp"
#include "text/screen.hpp"

namespace meseta::cli {

namespace {

constexpr std::uintmax_t kChildLogBytesMax = 64U << 20U;
constexpr timespec kRestartPause{.tv_sec = 2, .tv_nsec = 0};
constexpr std::chrono::milliseconds kEndPoll(10);
constexpr int kEndPollsMax = 500;

class ChildDaemons final : public MachineDaemons {
 public:
  explicit ChildDaemons(accounts::MachineFolder folder) : folder_(std::move(folder)) {}

  Result<void> start(DaemonKind part) override {
    if (children_.contains(part) && check(part)) return {};
    const auto pid = start_program(command_of_daemon(part, folder_), log_of(part));
    TRY(pid);
    children_[part] = {.pid = *pid};
    return {};
  }

  Result<void> check(DaemonKind part) override {
    const auto found = children_.find(part);
    if (found == children_.end() || !found->second.has_ended()) return {};
    return refuse("the " + daemon_name(part) + " exited: " +
                  last_line_of(folder_.read(daemon_name(part) + ".log").value_or("")));
  }

  [[nodiscard]] std::string log_of(DaemonKind part) const override {
    return folder_.file(daemon_name(part) + ".log");
  }

  // Stops the daemons in the reverse of their start order. The master needs etcd while it shuts
  // down, so that another master can become the leader immediately.
  void stop() override {
    for (auto child = children_.rbegin(); child != children_.rend(); ++child) {
      Child& one = child->second;
      for (int polls = 0; !one.has_ended(); ++polls) {
        if (polls == 0 || polls == kEndPollsMax) kill(one.pid, polls == 0 ? SIGTERM : SIGKILL);
        std::this_thread::sleep_for(kEndPoll);
      }
    }
    children_.clear();
  }

  void supervise() override {
    sigset_t signals;
    sigemptyset(&signals);
    for (const int signal : {SIGINT, SIGTERM, SIGHUP}) sigaddset(&signals, signal);
    sigprocmask(SIG_BLOCK, &signals, nullptr);
    while (!children_.empty() && sigtimedwait(&signals, nullptr, &kRestartPause) < 0) {
      for (const DaemonKind part : kDaemonKinds) maintain_daemon(part);
    }
    stop();
  }

 private:
  struct Child {
    int pid = 0;  // The process id, or 0 if the process has exited.
    int status = 0;

    bool has_ended() {
      if (pid != 0 && waitpid(pid, &status, WNOHANG) != 0) pid = 0;
      return pid == 0;
    }
  };

  // Rotates the daemon's log if it is too large, and restarts the daemon if it has failed. A daemon
  // that exited with status 0 was stopped or removed on purpose, so it is not restarted.
  void maintain_daemon(DaemonKind part) {
    const std::string log = log_of(part);
    std::error_code error;
    if (std::filesystem::file_size(log, error) > kChildLogBytesMax && !error) {
      std::filesystem::copy_file(log, log + ".1", std::filesystem::copy_options::overwrite_existing,
                                 error);
      std::filesystem::resize_file(log, 0, error);
    }
    const Result<void> runs = check(part);
    if (runs) return;
    complain(without_controls(runs.error().message));
    if (children_[part].status == 0) {
      children_.erase(part);
    } else if (const auto started = start(part); !started) {
      complain(started.error().message);
    }
  }

  const accounts::MachineFolder folder_;
  std::map<DaemonKind, Child> children_;
};

}  // namespace

std::string daemon_name(DaemonKind part) {
  return part == DaemonKind::Etcd ? "etcd" : part == DaemonKind::Master ? "master" : "agent";
}

std::vector<std::string> command_of_daemon(DaemonKind part, const accounts::MachineFolder& folder) {
  if (part == DaemonKind::Etcd) {
    // Set NO_PROXY, or etcd would connect to the other members through a proxy that is meant for
    // internet access.
    return {"/usr/bin/env", "NO_PROXY=*", installed_program("etcd"), "--config-file",
            folder.file("master/etcd.yaml")};
  }
  const std::string name = daemon_name(part);
  return {own_program(), name, "--config", folder.file(name + "/" + name + ".yaml")};
}

std::unique_ptr<MachineDaemons> child_daemons(const accounts::MachineFolder& folder) {
  return std::make_unique<ChildDaemons>(folder);
}

}  // namespace meseta::cli
