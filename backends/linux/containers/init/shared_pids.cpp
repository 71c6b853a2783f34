#include "backends/linux/containers/init/shared_pids.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstring>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/program.hpp"

namespace meseta::init {

namespace {

enum class LockByte : std::uint8_t { Joining, Members, Keeper };

// The keeper has the lock file as its standard input, and reports errors on its standard output.
constexpr int kKeeperLocks = STDIN_FILENO;
constexpr int kKeeperErrors = STDOUT_FILENO;

struct flock byte_lock(LockByte byte, int type) {
  struct flock lock {};
  lock.l_type = static_cast<decltype(lock.l_type)>(type);
  lock.l_whence = SEEK_SET;
  lock.l_start = static_cast<off_t>(byte);
  lock.l_len = 1;
  return lock;
}

bool set_byte_lock(int file, LockByte byte, int type) {
  struct flock lock = byte_lock(byte, type);
  while (fcntl(file, F_SETLKW, &lock) != 0) {
    if (errno != EINTR) return false;
  }
  return true;
}

// Returns the process id of the keeper, or 0 if there is no keeper.
pid_t find_keeper(int locks) {
  struct flock lock = byte_lock(LockByte::Keeper, F_WRLCK);
  return fcntl(locks, F_GETLK, &lock) == 0 && lock.l_type != F_UNLCK ? lock.l_pid : 0;
}

// Starts the keeper as a child of this process, and ends this process.
[[noreturn]] void fork_keeper(int locks, int error_pipe) {
  const ErrorPipe errors(error_pipe);
  const pid_t keeper = fork_with(CLONE_NEWPID | CLONE_NEWNET);
  errors.check(keeper >= 0, "fork");
  if (keeper > 0) _exit(0);
  errors.check(
      setsid() >= 0 && dup2(locks, kKeeperLocks) >= 0 && dup2(error_pipe, kKeeperErrors) >= 0,
      "keeper");
  close_range(STDERR_FILENO, UINT_MAX, 0);
  const std::array<char*, 1> no_variables{};
  execle("/proc/self/exe", "meseta-init", init_protocol::kKeepPids, nullptr, no_variables.data());
  ErrorPipe(kKeeperErrors).check(false, "keeper");
  _exit(1);
}

// Starts the keeper and waits until it is ready. Returns an error message, or an empty string on
// success.
std::string start_keeper(int locks) {
  std::array<int, 2> errors{};
  if (pipe2(errors.data(), O_CLOEXEC) != 0) return std::string("pipe: ") + strerror(errno);
  // An init kills all its children when its task ends, so it must not adopt the keeper.
  prctl(PR_SET_CHILD_SUBREAPER, 0);
  const pid_t child = fork();
  if (child == 0) fork_keeper(locks, errors[1]);
  const std::string no_fork = child < 0 ? std::string("fork: ") + strerror(errno) : "";
  if (child > 0) waitpid(child, nullptr, 0);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  close(errors[1]);
  return no_fork + read_and_close(errors[0]);
}

}  // namespace

std::string SharedPids::join(const std::string& path) {
  locks_ = Descriptor(open(path.c_str(), O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC, 0600));
  // If a keeper is about to exit, taking the Members lock waits until it has exited.
  if (locks_.get() < 0 || !set_byte_lock(locks_.get(), LockByte::Joining, F_WRLCK) ||
      !set_byte_lock(locks_.get(), LockByte::Members, F_RDLCK)) {
    return path + ": " + strerror(errno);
  }
  if (find_keeper(locks_.get()) == 0) {
    if (std::string why = start_keeper(locks_.get()); !why.empty()) return why;
  }
  const pid_t keeper = find_keeper(locks_.get());
  keeper_ = Descriptor(static_cast<int>(syscall(SYS_pidfd_open, keeper, 0)));
  // Look up the keeper again, to prove that its pid was not reused by another process before
  // pidfd_open().
  if (keeper_.get() < 0 || find_keeper(locks_.get()) != keeper)
    return "its init process (PID 1) was killed";
  set_byte_lock(locks_.get(), LockByte::Joining, F_UNLCK);
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return std::string("pipe: ") + strerror(errno);
  successor_reader_ = Descriptor(ends[0]);
  successor_writer_ = Descriptor(ends[1]);
  return {};
}

void SharedPids::enter(const ErrorPipe& errors) {
  if (keeper_.get() < 0) return;
  // setns(2) puts only later children into the namespace.
  errors.check(setns(keeper_.get(), CLONE_NEWPID) == 0, "shared PID namespace");
  const pid_t copy = fork_with(CLONE_PARENT);
  errors.check(copy >= 0, "shared PID namespace: fork");
  if (copy > 0) {
    errors.check(write(successor_writer_.get(), &copy, sizeof copy) == sizeof copy, "pipe");
    _exit(0);
  }
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  *this = SharedPids();
}

pid_t SharedPids::successor_of(pid_t child) {
  if (keeper_.get() < 0) return child;
  successor_writer_ = Descriptor();
  pid_t copy = 0;
  if (read(successor_reader_.get(), &copy, sizeof copy) != sizeof copy) return child;
  waitpid(child, nullptr, 0);
  return copy;
}

int keep_shared_pids() {
  if (getpid() != 1) return 2;
  const ErrorPipe errors(kKeeperErrors);
  prctl(PR_SET_NAME, "meseta-init");
  // With SIGCHLD ignored, the kernel reaps the orphans that this process adopts.
  signal(SIGCHLD, SIG_IGN);
  const int empty = new_file_system("tmpfs", {}, kNoSuidDevExec | MOUNT_ATTR_RDONLY);
  errors.check(empty >= 0 && fchdir(empty) == 0 && chroot(".") == 0, "the keeper's root folder");
  errors.check(set_byte_lock(kKeeperLocks, LockByte::Keeper, F_WRLCK), "the keeper's lock");
  close(kKeeperErrors);
  return set_byte_lock(kKeeperLocks, LockByte::Members, F_WRLCK) ? 0 : 1;
}

}  // namespace meseta::init
