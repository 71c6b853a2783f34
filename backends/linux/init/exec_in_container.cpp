#include "backends/linux/init/exec_in_container.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/prctl.h>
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

#include "backends/linux/container/init_protocol.hpp"
#include "backends/linux/init/ending.hpp"
#include "backends/linux/init/file_system.hpp"
#include "backends/linux/init/image.hpp"
#include "backends/linux/init/membership.hpp"
#include "backends/linux/init/network.hpp"
#include "backends/linux/init/program.hpp"

namespace meseta::init {

namespace {

constexpr int kErrors = 2;

std::string text_of(const std::string& path) {
  return rest_of(open(path.c_str(), O_RDONLY | O_CLOEXEC));
}

// Texts that each end with a zero, as the kernel shows arguments and variables.
std::vector<std::string> texts_of(const std::string& path) {
  const std::string all = text_of(path);
  std::vector<std::string> texts;
  for (std::size_t begin = 0; begin < all.size();) {
    texts.emplace_back(all.c_str() + begin);
    begin += texts.back().size() + 1;
  }
  return texts;
}

// A variable that is there already stays as it is.
void add_variables(const std::vector<std::string>& variables) {
  for (const std::string& variable : variables) {
    const std::size_t end = variable.find('=');
    if (end == std::string::npos) continue;
    setenv(variable.substr(0, end).c_str(), variable.c_str() + end + 1, 0);
  }
}

// Any child of the task's init is in the container.
int open_inside(const std::string& init, const char* pid) {
  const int child = std::atoi(text_of(init + "/task/" + pid + "/children").c_str());
  return static_cast<int>(syscall(SYS_pidfd_open, child, 0));
}

// Sends this process SIGQUIT after so many nanoseconds.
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

}  // namespace

int exec_in_container(char** arguments, const std::string& file, char** program_arguments) {
  const pid_t agent = getppid();
  close_range(kErrors + 1, UINT_MAX, 0);
  sigset_t signals;
  sigemptyset(&signals);
  for (const int signal : {SIGCHLD, SIGTERM, SIGQUIT}) sigaddset(&signals, signal);
  sigprocmask(SIG_BLOCK, &signals, nullptr);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  prctl(PR_SET_PDEATHSIG, SIGQUIT);
  if (getppid() != agent) return 1;
  set_timeout(arguments[1]);

  const std::string init = std::string("/proc/") + arguments[0];
  const int task_errors = open((init + "/fd/2").c_str(), O_WRONLY | O_APPEND | O_CLOEXEC);
  for (const int output : {STDOUT_FILENO, kErrors}) dup2(task_errors, output);
  const ErrorPipe errors(kErrors);
  const std::vector<std::string> its = texts_of(init + "/cmdline");  // See init_protocol.hpp.
  auto plan = its.size() > 2 ? read_plan(its[1]) : std::nullopt;
  if (!plan) kill(getpid(), SIGKILL);  // The task has ended.
  read_image(its[1], *plan);
  add_variables(texts_of(init + "/environ"));
  add_image_variables(*plan);
  std::string folder(PATH_MAX, '\0');
  folder.resize(static_cast<std::size_t>(
      std::max<ssize_t>(readlink((init + "/cwd").c_str(), folder.data(), folder.size()), 0)));
  const Ids owner = parse_ids(its[2]);

  // setns() puts only the children of this process into the namespace of processes.
  const auto namespaces = static_cast<int>(plan->namespaces);
  const int inside = namespaces == 0 ? -1 : open_inside(init, arguments[0]);
  const int processes = namespaces & CLONE_NEWPID;
  const int others = namespaces & ~CLONE_NEWPID;
  errors.check(processes == 0 || setns(inside, processes) == 0, "processes");
  const pid_t program = Membership(*plan, errors).fork(errors);
  if (program == 0) {
    setpgid(0, 0);
    enter_network(*plan, errors);
    errors.check(others == 0 || setns(inside, others) == 0, "container");
    if (plan->folder.empty()) errors.check(chdir(folder.c_str()) == 0, folder);
    enter_working_folder(*plan, owner, errors);
    exec_program(*plan, user_of(*plan, owner), file, program_arguments, errors);
  }
  errors.check(program > 0, "fork");
  int status = 0;
  const bool killed =
      wait_for(program, signals, AgentWatch(init_protocol::kEndsWithAgent), Output(), status);
  end_all({});
  if (killed || !WIFEXITED(status)) kill(getpid(), SIGKILL);
  return WEXITSTATUS(status);
}

}  // namespace meseta::init
