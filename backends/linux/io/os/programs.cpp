#include "backends/linux/io/os/programs.hpp"

#include <fcntl.h>
#include <grp.h>
#include <pwd.h>
#include <sys/mman.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <sstream>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/pointers.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kNotStarted = 127;

std::vector<std::string> inherited_variables(const passwd* user) {
  std::vector<std::string> kept;
  if (user != nullptr) return {std::string("HOME=") + user->pw_dir};
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string_view text = *entry;
    if (!text.starts_with("MESETA_") && !text.starts_with("MESOS_") &&
        !text.starts_with("LIBPROCESS_") && !text.starts_with("ETCD_")) {
      kept.emplace_back(text);
    }
  }
  return kept;
}

Result<int> fork_program(std::vector<std::string> words, int input, int output,
                         const passwd* user) {
  std::vector<std::string> variables = inherited_variables(user);
  const auto arguments = pointers(words);
  const auto environment = pointers(variables);
  const pid_t parent = getpid();
  const pid_t child = fork();
  if (child < 0) return refuse(words.front() + ": " + strerror(errno));
  if (child > 0) return child;
  sigset_t none;
  sigemptyset(&none);
  const bool is_user = user == nullptr || (setgroups(0, nullptr) == 0 &&
                                           setgid(user->pw_gid) == 0 && setuid(user->pw_uid) == 0);
  if (is_user && prctl(PR_SET_PDEATHSIG, SIGKILL) == 0 && getppid() == parent && setsid() > 0 &&
      sigprocmask(SIG_SETMASK, &none, nullptr) == 0 && dup2(input, STDIN_FILENO) >= 0 &&
      dup2(output, STDOUT_FILENO) >= 0 && dup2(output, STDERR_FILENO) >= 0) {
    // Close all other descriptors, because a program can keep running in the background, as
    // wireguard-go does.
    close_range(STDERR_FILENO + 1, UINT_MAX, 0);
    execve(arguments.front(), arguments.data(), environment.data());
    std::perror(arguments.front());
  }
  _exit(kNotStarted);
}

}  // namespace

std::string own_program() {
  std::error_code error;
  return std::filesystem::read_symlink("/proc/self/exe", error);
}

std::string installed_program(const std::string& name) {
  const char* const path = std::getenv("PATH");
  std::istringstream folders(path == nullptr ? "/usr/bin" : path);
  for (std::string folder; std::getline(folders, folder, ':');) {
    std::string file = folder.append("/").append(name);
    if (file.starts_with('/') && access(file.c_str(), X_OK) == 0) return file;
  }
  return "";
}

std::string system_program(const std::string& name) {
  for (const std::string& file :
       {installed_program(name), "/usr/sbin/" + name, "/usr/bin/" + name}) {
    if (access(file.c_str(), X_OK) == 0) return file;
  }
  return "";
}

Result<int> start_program(const std::vector<std::string>& words, const std::string& log_file) {
  const Descriptor log(open(log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  if (log.get() < 0) return refuse(log_file + ": " + strerror(errno));
  const Descriptor nothing(open("/dev/null", O_RDONLY | O_CLOEXEC));
  return fork_program(words, nothing.get(), log.get(), nullptr);
}

Result<std::string> run_program(const ProgramRun& run) {
  const passwd* const user = run.user.empty() ? nullptr : getpwnam(run.user.c_str());
  if (user == nullptr && !run.user.empty()) return refuse("unknown user " + run.user);
  const Descriptor input(memfd_create("input", MFD_CLOEXEC));
  const Descriptor output(memfd_create("output", MFD_CLOEXEC));
  if (output.get() < 0 || pwrite(input.get(), run.input.data(), run.input.size(), 0) < 0)
    return refuse(run.arguments.front() + ": " + strerror(errno));
  const auto child = fork_program(run.arguments, input.get(), output.get(), user);
  TRY(child);
  int status = 0;
  while (waitpid(*child, &status, 0) < 0 && errno == EINTR) continue;
  std::string text = read_file("/proc/self/fd/" + std::to_string(output.get())).value_or("");
  if (status == 0) return text;
  if (run.error_in_first_line) text.resize(std::min(text.size(), text.find('\n')));
  return refuse(text.empty() ? run.arguments.front() + " failed" : last_line_of(std::move(text)));
}

std::string last_line_of(std::string text) {
  text.erase(text.find_last_not_of('\n') + 1);
  return text.substr(text.rfind('\n') + 1);
}

}  // namespace meseta
