#include "backends/linux/containers/init/nested_keeper.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/file.h>
#include <sys/signalfd.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <climits>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <string>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/init/duty.hpp"

namespace meseta::init {

namespace {

// Waits for `child` and forwards signals to it. Returns its status from waitpid(2). `asked` is a
// signalfd, and `parent` is a pidfd of the task's init.
int await_nested(pid_t child, int asked, int parent, bool& killed) {
  std::array<pollfd, 2> watched{{{asked, POLLIN, 0}, {parent, POLLIN, 0}}};
  int status = 0;
  while (waitpid(child, &status, WNOHANG) == 0) {
    if (poll(watched.data(), watched.size(), -1) <= 0) continue;
    signalfd_siginfo signal{};
    if (watched[1].revents != 0) {
      watched[1].fd = -1;
      signal.ssi_signo = SIGQUIT;
    } else if (read(asked, &signal, sizeof signal) <= 0 || signal.ssi_signo == SIGCHLD) {
      continue;
    }
    killed = killed || signal.ssi_signo == SIGQUIT;
    kill(child, static_cast<int>(signal.ssi_signo));
  }
  return status;
}

}  // namespace

void keep_nested(char** arguments) {
  const std::string folder = arguments[0];
  // Close all other inherited descriptors. Otherwise a socket of the agent would stay open for as
  // long as the container runs.
  close_range(init_protocol::kWindowPipe + 1, UINT_MAX, 0);
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGCHLD, SIGTERM, SIGQUIT}) sigaddset(&signals, signal);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  const int asked = signalfd(-1, &signals, SFD_CLOEXEC);
  const auto parent = static_cast<int>(syscall(SYS_pidfd_open, std::atoi(arguments[1]), 0));
  if (parent < 0) end_by_signal(SIGKILL);  // The task has ended.
  const int lock =
      open((folder + init_protocol::kLockFile).c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
  const bool recorded = asked >= 0 && lock >= 0 && flock(lock, LOCK_EX) == 0 &&
                        write_file(folder + init_protocol::kPidFile, std::to_string(getpid()));
  const pid_t child = recorded ? fork() : -1;
  if (child == 0) return;
  if (child < 0) {
    std::perror("cannot start the nested container");
    _exit(1);
  }
  bool killed = false;
  const int status = await_nested(child, asked, parent, killed);
  const std::string end = end_text(status);
  static_cast<void>(write_file(folder + init_protocol::kStatusFile,
                               killed ? status_text(init_protocol::kKilled, end) : end));
  if (WIFSIGNALED(status)) end_by_signal(WTERMSIG(status));
  _exit(WEXITSTATUS(status));
}

}  // namespace meseta::init
