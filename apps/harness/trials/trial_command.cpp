#include "harness/trials/trial_command.hpp"

#include <fcntl.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <map>
#include <string_view>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/pointers.hpp"
#include "engine/resources/text_cursor.hpp"
#include "harness/processes/descendants.hpp"

namespace meseta::harness {

namespace {

// Returns the position of the next placeholder `mark` in the word. A match after `$`, as in
// `${port}`, is skipped, because that is a shell variable.
std::size_t find_placeholder(const std::string& word, std::string_view mark, std::size_t from) {
  std::size_t at = word.find(mark, from);
  while (at != std::string::npos && at > 0 && word[at - 1] == '$') at = word.find(mark, at + 1);
  return at;
}

void fill_in(std::string& word, std::string_view mark, const std::string& value) {
  for (std::size_t at = 0; (at = find_placeholder(word, mark, at)) != std::string::npos;
       at += value.size()) {
    word.replace(at, mark.size(), value);
  }
}

std::vector<std::string> variables_of_command(const TrialSetting& setting,
                                              const std::string& master) {
  const std::uint64_t seed = setting.trial.is_baseline ? 0 : setting.trial.seed;
  std::map<std::string, std::string> values{{"MESOS_MASTER", master},
                                            {"MESETA_FOLDER", setting.folder.state},
                                            {"MESETA_SEED", std::to_string(seed)},
                                            {"TMPDIR", setting.folder.temporary},
                                            {"PWD", setting.folder.work}};
  for (char** variable = environ; *variable != nullptr; ++variable) {
    const std::string_view text = *variable;
    const std::size_t equals = text.find('=');
    if (equals != std::string_view::npos)
      values.emplace(text.substr(0, equals), text.substr(equals + 1));
  }
  // With this variable, `meseta` commands in the framework would connect to a real cluster.
  values.erase("MESETA_MASTER");
  // Otherwise a Python program loses its buffered output when it is killed.
  values.emplace("PYTHONUNBUFFERED", "1");
  std::vector<std::string> variables;
  variables.reserve(values.size());
  for (const auto& [name, value] : values) variables.emplace_back(name).append("=").append(value);
  return variables;
}

// Sets up the child process between fork() and exec. The parent may have threads, so this function
// must not allocate memory.
bool prepare_child(const TrialSetting& setting) {
  // Start a new process group, so that `kill 0` in a script does not kill the cluster.
  setpgid(0, 0);
  // This ends the command even if all Meseta processes are killed at once and cannot clean up.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  for (int number = 1; number < NSIG; ++number) std::signal(number, SIG_DFL);
  sigset_t none;
  sigemptyset(&none);
  sigprocmask(SIG_SETMASK, &none, nullptr);
  // Close all other descriptors on exec. If the command inherited a connection, that connection
  // would stay open when the cluster closes it.
  if (close_range(STDERR_FILENO + 1, ~0U, CLOSE_RANGE_CLOEXEC) != 0) {
    constexpr int kInheritedMax = 4'096;
    for (int file = STDERR_FILENO + 1; file < kInheritedMax; ++file)
      fcntl(file, F_SETFD, FD_CLOEXEC);
  }
  return dup2(setting.output, STDOUT_FILENO) >= 0 && dup2(setting.output, STDERR_FILENO) >= 0 &&
         chdir(setting.folder.work.c_str()) == 0;
}

std::string why_not_started(const std::string& program, int error) {
  std::string why = "cannot start " + quote_input(program) + ": " + std::strerror(error);
  if (error != ENOENT) return why;
  if (access(program.c_str(), F_OK) == 0) {
    return why + (program.find('/') == std::string::npos
                      ? "; to run a program in the current folder, prefix it with ./"
                      : "; the interpreter that it names is missing");
  }
  if (program.find('=') < program.find(' '))
    return why + "; to set a variable, start the command with `env`";
  if (program.find(' ') != std::string::npos) why += "; do not put the whole command in quotes";
  return why;
}

}  // namespace

bool has_placeholder(const FrameworkTrialOptions& options, std::string_view mark) {
  return std::ranges::any_of(options.command, [&](const std::string& word) {
    return find_placeholder(word, mark, 0) != std::string::npos;
  });
}

TrialCommand::TrialCommand(const TrialSetting& setting)
    : setting_(setting), arguments_(setting.options.command) {
  const std::string master = "127.0.0.1:" + std::to_string(setting.port);
  variables_ = variables_of_command(setting, master);
  for (std::string& word : arguments_) {
    fill_in(word, "{master}", master);
    fill_in(word, "{port}", std::to_string(setting.own_port));
    if (setting.zookeeper) fill_in(word, "{zk}", setting.zookeeper->display_text());
    fill_in(word, "{folder}", setting.folder.state);
  }
}

// This uses fork() rather than posix_spawn(), which cannot make the child die together with this
// process.
Result<void> TrialCommand::start() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return refuse(why_not_started(arguments_.front(), errno));
  const Descriptor failure(ends[0]);
  const std::vector<char*> arguments = pointers(arguments_);
  const std::vector<char*> variables = pointers(variables_);
  const int pid = fork();
  if (pid == 0 && prepare_child(setting_))
    execvpe(arguments.front(), arguments.data(), variables.data());
  int error = errno;
  if (pid == 0) _exit(write(ends[1], &error, sizeof error) > 0 ? 1 : 2);
  close(ends[1]);
  if (pid < 0 || read(failure.get(), &error, sizeof error) > 0) {
    return refuse(why_not_started(arguments_.front(), error));
  }
  pid_ = pid;
  detached_ = false;
  return {};
}

void TrialCommand::kill() {
  end_descendants({});
  pid_ = 0;
}

std::optional<int> TrialCommand::take_exit(bool may_detach) {
  if (!is_running()) return std::nullopt;
  for (int status = 0;;) {
    const int ended = waitpid(-1, &status, WNOHANG);
    if (ended == 0) return std::nullopt;
    if (ended == pid_ && status == 0 && may_detach) detached_ = true;
    if (ended > 0 && (ended != pid_ || detached_)) continue;
    kill();
    return status;
  }
}

}  // namespace meseta::harness
