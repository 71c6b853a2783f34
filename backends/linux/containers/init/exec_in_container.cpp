#include "backends/linux/containers/init/exec_in_container.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <climits>
#include <csignal>
#include <cstdlib>
#include <ctime>
#include <string>
#include <vector>

#include "backends/linux/containers/common/helper_variables.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/sensitive_command.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/ending.hpp"
#include "backends/linux/containers/init/file_system.hpp"
#include "backends/linux/containers/init/image.hpp"
#include "backends/linux/containers/init/membership.hpp"
#include "backends/linux/containers/init/network.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/containers/init/relay.hpp"
#include "backends/linux/containers/init/terminal.hpp"
#include "backends/linux/containers/init/waiting.hpp"

namespace meseta::init {

namespace {

constexpr int kErrors = 2;

// Reads a file of zero-terminated strings, such as /proc/PID/cmdline or /proc/PID/environ.
std::vector<std::string> texts_of(const std::string& path) {
  const std::string all = text_of(path);
  std::vector<std::string> texts;
  for (std::size_t begin = 0; begin < all.size();) {
    texts.emplace_back(all.c_str() + begin);
    begin += texts.back().size() + 1;
  }
  return texts;
}

// Adds the NAME=value strings to the environment. A variable that is already set keeps its value.
void add_variables(const std::vector<std::string>& variables) {
  for (const std::string& variable : variables) {
    const std::size_t end = variable.find('=');
    if (end == std::string::npos) continue;
    setenv(variable.substr(0, end).c_str(), variable.c_str() + end + 1, 0);
  }
}

// Returns a pidfd of a process inside the container, for setns(2). Any child of the task's init is
// such a process.
int open_container_pidfd(const std::string& init, const char* pid) {
  const int child = std::atoi(text_of(init + "/task/" + pid + "/children").c_str());
  return static_cast<int>(syscall(SYS_pidfd_open, child, 0));
}

// Arms a timer that sends SIGQUIT to this process after the number of nanoseconds in `text`. 0
// means never.
void set_timeout(const char* text) {
  const long long span = std::atoll(text);
  constexpr long long kSecond = 1'000'000'000;
  sigevent event{};
  event.sigev_notify = SIGEV_SIGNAL;
  event.sigev_signo = SIGQUIT;
  timer_t timer{};
  const itimerspec once{.it_interval = {},
                        .it_value = {.tv_sec = span / kSecond, .tv_nsec = span % kSecond}};
  if (timer_create(CLOCK_MONOTONIC, &event, &timer) == 0) timer_settime(timer, 0, &once, nullptr);
}

// A RunningContainer describes a running container, using what /proc shows about the container's
// init.
struct RunningContainer {
  // Reads the container's settings from the init with the pid `init_pid`. Also adds the container's
  // environment variables to the environment of this process.
  explicit RunningContainer(const char* init_pid)
      : pid(init_pid), init(std::string("/proc/") + pid) {
    // The init's arguments are described in init_protocol.hpp.
    const std::vector<std::string> init_args = texts_of(init + "/cmdline");
    auto found = init_args.size() > 4 ? read_plan(init_args[1]) : std::nullopt;
    if (!found) end_by_signal(SIGKILL);  // The task has ended.
    plan = *std::move(found);
    // Do not use the image's entrypoint, because the command names its own program.
    plan.uses_image_program = false;
    read_image(init_args[1], plan);
    add_variables(unwrapped_variables(texts_of(init + "/environ")));
    // This variable marks the task's command as secret. It does not apply to this command.
    unsetenv(kSensitiveCommandVariable);
    add_image_variables(plan);
    folder.resize(static_cast<std::size_t>(
        std::max<ssize_t>(readlink((init + "/cwd").c_str(), folder.data(), folder.size()), 0)));
    owner = parse_ids(init_args[2]);
    output = Output(init_args[4].c_str()).without_times();
  }

  // Starts a child of this process in the container.
  pid_t start(const Ids& user, const Terminal& terminal, Relay& relay, const std::string& file,
              char** arguments) const {
    const ErrorPipe errors(kErrors);
    // setns() moves only the future children of this process into a PID namespace, so it must be
    // called before the fork.
    const auto namespaces = static_cast<int>(plan.namespaces);
    const int inside = namespaces == 0 ? -1 : open_container_pidfd(init, pid);
    const int processes = namespaces & CLONE_NEWPID;
    const int others = namespaces & ~CLONE_NEWPID;
    errors.check(processes == 0 || setns(inside, processes) == 0, "processes");
    const pid_t program = Membership(plan, errors).fork(errors);
    if (program == 0) {
      relay.enter();
      terminal.enter(user.uid, errors);
      enter_network(plan, errors);
      errors.check(others == 0 || setns(inside, others) == 0, "container");
      if (plan.folder.empty()) errors.check(chdir(folder.c_str()) == 0, folder);
      enter_working_folder(plan, owner, errors);
      enter_image(plan, owner, user, errors);
      exec_program(plan, user, file, arguments, errors);
    }
    errors.check(program > 0, "fork");
    // Switch back to the original PID namespace, because a process cannot start a thread while its
    // new children would go to another PID namespace.
    const Descriptor own(open("/proc/self/ns/pid", O_RDONLY | O_CLOEXEC));
    errors.check(processes == 0 || setns(own.get(), processes) == 0, "processes");
    return program;
  }

  const char* pid;
  std::string init;  // The folder of the container's init in /proc.
  ContainerPlan plan;
  std::string folder = std::string(PATH_MAX, '\0');
  Ids owner;
  Output output;
};

// Makes `user` the owner of stdin, stdout and stderr, unless they are character devices. A program
// that opens /dev/stdout needs the permission to open the underlying file.
void chown_streams(const Ids& user) {
  for (const int file : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    struct stat about {};
    if (fstat(file, &about) != 0 || S_ISCHR(about.st_mode)) continue;
    static_cast<void>(fchown(file, user.uid, user.gid));
  }
}

// Runs a nested container. Returns its status from waitpid(2) after all its output has been
// written.
int nested_status(char** arguments, const sigset_t& signals) {
  const RunningContainer container(arguments[0]);
  const std::string owner = arguments[1];
  const std::string size = arguments[2];
  const Ids user = owner.empty() ? user_of(container.plan, container.owner) : parse_ids(owner);
  chown_streams(user);
  fcntl(init_protocol::kWindowPipe, F_SETFD, FD_CLOEXEC);
  Terminal terminal;
  if (!size.empty()) {
    ErrorPipe(kErrors).check(
        terminal.open(size, Descriptor(STDIN_FILENO), Descriptor(init_protocol::kWindowPipe)),
        "terminal");
  }
  Relay relay;
  ErrorPipe(kErrors).check(relay.open(signals), "pipe");
  const pid_t program = container.start(user, terminal, relay, arguments[3], arguments + 4);
  terminal.start();
  int status = 0;
  wait_for(program, signals, AgentWatch(init_protocol::kEndsWithAgent), container.output, relay,
           ContainerPlan(), status);
  kill_all({});
  relay.finish();
  return status;
}

}  // namespace

int exec_in_container(char** arguments, const std::string& file, char** program_arguments) {
  sigset_t signals;
  if (!set_up_command(kErrors, signals)) return 1;
  set_timeout(arguments[1]);
  const RunningContainer container(arguments[0]);
  Relay relay(writers_for_check(container.init, arguments[1]));
  ErrorPipe(kErrors).check(relay.open(signals), "pipe");
  const pid_t program = container.start(user_of(container.plan, container.owner), Terminal(), relay,
                                        file, program_arguments);
  int status = 0;
  const bool killed = wait_for(program, signals, AgentWatch(init_protocol::kEndsWithAgent),
                               Output(), relay, ContainerPlan(), status);
  kill_all({});
  relay.finish();
  if (killed || !WIFEXITED(status)) end_by_signal(SIGKILL);
  return WEXITSTATUS(status);
}

int run_nested(char** arguments) {
  sigset_t signals;
  if (!set_up_command(init_protocol::kWindowPipe, signals)) return 1;
  const int status = nested_status(arguments, signals);
  if (WIFSIGNALED(status)) end_by_signal(WTERMSIG(status));
  return WEXITSTATUS(status);
}

}  // namespace meseta::init
