#include "backends/linux/containers/init/program.hpp"

#include <fcntl.h>
#include <sys/resource.h>
#include <sys/select.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdlib>
#include <cstring>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/sensitive_command.hpp"

namespace meseta::init {

std::string read_and_close(int file) {
  std::string text;
  std::array<char, 512> part{};
  for (ssize_t size = 0; (size = read(file, part.data(), part.size())) > 0;) {
    text.append(part.data(), static_cast<std::size_t>(size));
  }
  close(file);
  return text;
}

std::string text_of(const std::string& path) {
  return read_and_close(open(path.c_str(), O_RDONLY | O_CLOEXEC));
}

std::vector<std::string_view> parts_of(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    parts.push_back(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(parts.back().size() + 1, text.size()));
  }
  return parts;
}

std::size_t write_all(int file, std::string_view text) {
  std::size_t done = 0;
  while (done < text.size()) {
    const ssize_t size = write(file, text.data() + done, text.size() - done);
    if (size <= 0) break;
    done += static_cast<std::size_t>(size);
  }
  return done;
}

std::optional<ContainerPlan> read_plan(const std::string& folder) {
  const int plan =
      open((folder + init_protocol::kPlanFile).c_str(), O_RDONLY | O_CLOEXEC | O_NOFOLLOW);
  if (plan >= 0) return parse_container_plan(read_and_close(plan));
  // Only a missing file means a plain process. After any other error, the task must not run without
  // its container.
  return errno == ENOENT ? std::optional(ContainerPlan()) : std::nullopt;
}

// This uses clone(2) instead of clone3(2). A seccomp filter cannot read the flags of clone3(2), so
// Docker's filter always refuses that call.
pid_t fork_with(std::uint64_t namespaces) {
  return static_cast<pid_t>(
      syscall(SYS_clone, namespaces | SIGCHLD, nullptr, nullptr, nullptr, nullptr));
}

namespace {

// Lowers the soft limit on open files, which the agent has raised for itself, to FD_SETSIZE. A
// program that uses select(2) would corrupt its memory with higher descriptors. Other programs can
// raise the limit again.
void lower_file_limit() {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = std::min<rlim_t>(files.rlim_cur, FD_SETSIZE);
  setrlimit(RLIMIT_NOFILE, &files);
}

// Closes all descriptors except 0, 1, 2 and the error pipe. Close-on-exec is not enough: execve(2)
// first resolves the program's path, which could lead through /proc/self/fd to an open folder of
// the host.
void close_files_except(const ErrorPipe& errors) {
  const auto kept = static_cast<unsigned>(errors.descriptor());
  if (kept > STDERR_FILENO + 1) close_range(STDERR_FILENO + 1, kept - 1, 0);
  close_range(kept + 1, UINT_MAX, 0);
}

bool is_program(const std::string& path) {
  struct stat file {};
  return stat(path.c_str(), &file) == 0 && S_ISREG(file.st_mode) && access(path.c_str(), X_OK) == 0;
}

}  // namespace

void exec_program(const ContainerPlan& plan, const Ids& owner, const std::string& file,
                  char** arguments, const ErrorPipe& errors) {
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  // Restore the signals that may be ignored. The init ignores SIGPIPE and SIGXFSZ, nohup ignores
  // SIGHUP, and a shell ignores SIGINT and SIGQUIT for an agent that it starts in the background.
  for (const int number : {SIGPIPE, SIGXFSZ, SIGHUP, SIGINT, SIGQUIT}) signal(number, SIG_DFL);
  close_files_except(errors);
  lower_file_limit();
  drop_privileges(plan, owner, errors);
  const bool is_sensitive = getenv(kSensitiveCommandVariable) != nullptr;
  unsetenv(kSensitiveCommandVariable);
  const std::string here = "./" + file;
  const bool is_here = file.find('/') == std::string::npos && is_program(here);
  if (is_here && plan.uses_image_program) execvp(file.c_str(), arguments);
  execvp(is_here ? here.c_str() : file.c_str(), arguments);
  const char* const hint = errno == ENOEXEC ? "; is it built for another architecture?" : "";
  errors.fail((is_sensitive ? "***" : file) + ": " + strerror(errno) + hint);
}

}  // namespace meseta::init
