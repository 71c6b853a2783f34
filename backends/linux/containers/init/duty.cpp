#include "backends/linux/containers/init/duty.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <climits>
#include <cstdio>
#include <cstdlib>
#include <string_view>

#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"

namespace meseta::init {

namespace protocol = init_protocol;

namespace {

constexpr mode_t kUmask = 022;  // The umask of every container, regardless of the agent's umask.

// Returns true if the agent still has the read end of the report pipe open.
bool has_agent() {
  pollfd report{.fd = protocol::kReportPipe, .events = 0, .revents = 0};
  return poll(&report, 1, 0) == 0;
}

// Returns true if the process that started this process is still its parent. `life` is `ends PID`,
// or `ends`, in which case the parent cannot be checked and the result is true.
bool has_parent(std::string_view life) {
  const std::size_t space = life.find(' ');
  return space == std::string_view::npos || std::atoi(life.data() + space + 1) == getppid();
}

void set_signals(sigset_t& signals) {
  sigemptyset(&signals);
  for (const int signal : {SIGCHLD, SIGTERM, SIGQUIT}) sigaddset(&signals, signal);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  for (const int of_write : {SIGPIPE, SIGXFSZ}) signal(of_write, SIG_IGN);
}

}  // namespace

bool set_up_init(const char* life, bool times, sigset_t& signals) {
  umask(kUmask);
  unwrap_variables(environ);
  set_signals(signals);
  // Close all other inherited descriptors. Otherwise a socket of the agent would stay open for as
  // long as the task runs.
  const int last = times ? protocol::kErrorTimes : protocol::kLock;
  close_range(static_cast<unsigned>(last) + 1, UINT_MAX, 0);
  for (int file = protocol::kReportPipe; file <= last; ++file) fcntl(file, F_SETFD, FD_CLOEXEC);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  if (!std::string_view(life).starts_with(protocol::kEndsWithAgent)) return true;
  prctl(PR_SET_PDEATHSIG, SIGQUIT);
  // No signal arrives if the agent exited before the prctl() call, so check for that. The pipe
  // alone is not enough: the kernel reparents this process when the agent's last thread ends, but
  // may close the agent's files somewhat later.
  return has_parent(life) && has_agent();
}

bool set_up_command(int last, sigset_t& signals) {
  const pid_t agent = getppid();
  unwrap_variables(environ);
  close_range(static_cast<unsigned>(last) + 1, UINT_MAX, 0);
  umask(kUmask);
  set_signals(signals);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  prctl(PR_SET_PDEATHSIG, SIGQUIT);
  return getppid() == agent;
}

void end_by_signal(int number) {
  prctl(PR_SET_DUMPABLE, 0);
  signal(number, SIG_DFL);
  sigset_t others;
  sigfillset(&others);
  sigdelset(&others, number);
  sigprocmask(SIG_SETMASK, &others, nullptr);
  raise(number);
  _exit(1);
}

void report(const std::string& text) {
  static_cast<void>(write(protocol::kReportPipe, text.data(), text.size()));
}

bool write_file(const std::string& path, const std::string& text) {
  const std::string fresh = path + protocol::kDraftSuffix;
  const int file = open(fresh.c_str(), O_WRONLY | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (file < 0) return false;
  const auto size = static_cast<ssize_t>(text.size());
  const bool written = write(file, text.data(), text.size()) == size && ftruncate(file, size) == 0;
  const bool synced = fsync(file) == 0;
  close(file);
  return written && synced && rename(fresh.c_str(), path.c_str()) == 0;
}

std::string status_text(const char* word, const std::string& rest) {
  return std::string(word) + " " + rest;
}

std::string end_text(int status) {
  if (WIFSIGNALED(status)) {
    return status_text(protocol::kSignaled, std::to_string(WTERMSIG(status)));
  }
  return status_text(protocol::kExited, std::to_string(WEXITSTATUS(status)));
}

}  // namespace meseta::init
