// meseta-init supervises a container from its first process to its last, even if the agent exits.
// common/init_protocol.hpp describes how it is started and what it reports to the agent.
//
// A container with its own PID namespace has a second meseta-init inside, the inner init. That is
// the container's first process, so when it is killed, the kernel kills all other processes of the
// container. If the outer init is killed, the task's first process is killed too.
#include <fcntl.h>
#include <poll.h>
#include <sched.h>
#include <sys/prctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/containers/common/plan.hpp"
#include "backends/linux/containers/common/secret_files.hpp"
#include "backends/linux/containers/devices/device_filter.hpp"
#include "backends/linux/containers/init/agent_watch.hpp"
#include "backends/linux/containers/init/duty.hpp"
#include "backends/linux/containers/init/ending.hpp"
#include "backends/linux/containers/init/error_pipe.hpp"
#include "backends/linux/containers/init/exec_in_container.hpp"
#include "backends/linux/containers/init/fetcher.hpp"
#include "backends/linux/containers/init/file_system.hpp"
#include "backends/linux/containers/init/hostname.hpp"
#include "backends/linux/containers/init/image.hpp"
#include "backends/linux/containers/init/membership.hpp"
#include "backends/linux/containers/init/named_volumes.hpp"
#include "backends/linux/containers/init/nested_keeper.hpp"
#include "backends/linux/containers/init/network.hpp"
#include "backends/linux/containers/init/output.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/containers/init/privileges.hpp"
#include "backends/linux/containers/init/program.hpp"
#include "backends/linux/containers/init/progress.hpp"
#include "backends/linux/containers/init/relay.hpp"
#include "backends/linux/containers/init/restart_pause.hpp"
#include "backends/linux/containers/init/shared_pids.hpp"
#include "backends/linux/containers/init/sysctls.hpp"
#include "backends/linux/containers/init/terminal.hpp"
#include "backends/linux/containers/init/waiting.hpp"

namespace meseta::init {
namespace {

namespace protocol = init_protocol;

struct Task {
  std::string folder;
  Ids requested_user;
  // The user that the programs run as. It differs from `requested_user` if the image names a user.
  Ids user;
  const char* life;
  Output output;
  char** program;
  ContainerPlan plan;
  Progress progress;
  sigset_t signals;  // The blocked signals that this process waits for.
  Terminal* terminal = nullptr;
  Relay* relay = nullptr;
  SharedPids* shared_pids = nullptr;
};

// Creates and configures the container's cgroups. Returns an error message, or an empty string on
// success.
std::string make_cgroups(const ContainerPlan& plan) {
  for (const ContainerPlan::Cgroup& cgroup : plan.cgroups) {
    if (mkdir(cgroup.folder.c_str(), 0755) != 0) return cgroup.folder + ": " + strerror(errno);
    for (const auto& [name, value] : cgroup.settings) {
      const std::string path = cgroup.folder + "/" + name;
      const int file = open(path.c_str(), O_WRONLY | O_CLOEXEC);
      const bool set = file >= 0 && write(file, value.data(), value.size()) >= 0;
      const int reason = errno;
      if (file >= 0) close(file);
      if (!set) return path + " = " + value + ": " + strerror(reason);
    }
    if (!cgroup.device_filter.empty() && !filter_devices(cgroup.folder, cgroup.device_filter)) {
      return cgroup.folder + ": device filter: " + strerror(errno);
    }
  }
  return {};
}

[[noreturn]] void run_task(const Task& task, const ErrorPipe& errors) {
  const ContainerPlan& plan = task.plan;
  add_image_variables(plan);
  enter_image(plan, task.requested_user, task.user, errors);
  task.terminal->enter(task.user.uid, errors);
  if (plan.uses_image_program) {
    std::vector<std::string> words = image_program(plan, task.program, errors);
    enter_folder_of(plan, words, errors);
    exec_program(plan, task.user, words.front(), pointers(words).data(), errors);
  }
  const std::string& file = plan.program;
  exec_program(plan, task.user, file.empty() ? task.program[0] : file, task.program, errors);
}

// Pulls the image. The sandbox was created for the requested user, so if the image names another
// user, that user becomes the owner of the sandbox and the output files.
void pull(Task& task, const ErrorPipe& errors) {
  pull_image(task.folder, task.plan, task.progress, errors);
  task.user = user_of(task.plan, task.requested_user);
  if (task.user.uid == task.requested_user.uid) return;
  const auto give = [&](int file) { return fchown(file, task.user.uid, task.user.gid) == 0; };
  const int sandbox = open(".", O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  errors.check(give(sandbox) && give(STDOUT_FILENO) && give(STDERR_FILENO), "sandbox");
  close(sandbox);
}

// Waits until the agent lets the task start, which it does by renaming the link `after`
// (init_protocol.hpp). It polls, because a user can have only 128 inotify instances.
void await_turn(const Task& task, const ErrorPipe& errors) {
  constexpr useconds_t kPauseMax = 50'000;
  const std::string link = task.folder + protocol::kAfterLink;
  AgentWatch agent(task.life);
  struct stat about {};
  for (useconds_t pause = 1'000; lstat(link.c_str(), &about) == 0;
       pause = std::min(pause + 1'000, kPauseMax)) {
    if (agent.expired())
      errors.fail("the agent was down for too long while the task was waiting to start");
    usleep(pause);
  }
}

// Runs meseta-fetch as the task's user. The fetcher is in the container's cgroups, but it sees the
// host's files, and the container's rlimits do not apply to it.
void fetch(const Task& task, const Membership& cgroups, const ErrorPipe& errors) {
  if (task.plan.fetch_command.empty()) return;
  const Fetcher fetcher;
  const pid_t child = cgroups.fork(errors);
  if (child == 0) fetcher.exec(task.plan, task.user);
  int status = 0;
  errors.check(child > 0 && waitpid(child, &status, 0) == child, "fetch");
  if (status != 0) errors.fail(fetcher.failure(status));
}

bool has_inner_init(const ContainerPlan& plan) {
  return (plan.namespaces & CLONE_NEWPID) != 0 || plan.restarts;
}

// Runs the program, and restarts it if the plan says so. It adopts orphaned processes, and is
// process 1 if the container has a PID namespace of its own.
[[noreturn]] void run_inner_init(const Task& task, const Membership& cgroups, int errors,
                                 int end_pipe, RestartPause pause) {
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  const auto start = [&](const ErrorPipe& to) {
    const pid_t child = cgroups.fork(to);
    if (child == 0) run_task(task, to);
    to.check(child > 0, "fork");
    return child;
  };
  pid_t first = start(ErrorPipe(errors));
  close(errors);  // The outer init waits for the end of this pipe, so close it.
  close(protocol::kReportPipe);
  close(protocol::kLock);
  if (task.output.has_times()) close_range(protocol::kOutputTimes, protocol::kErrorTimes, 0);
  int status = 0;
  while (!wait_for(first, task.signals, AgentWatch(protocol::kEndsWithAgent), Output(), *task.relay,
                   task.plan, status) &&
         task.plan.restarts && status != 0) {
    kill(-first, SIGKILL);
    if (!pause.wait(end_text(status))) break;
    first = start(ErrorPipe(STDERR_FILENO));
  }
  const std::string end = end_text(status);
  static_cast<void>(write(end_pipe, end.data(), end.size()));
  _exit(0);
}

// Adds a mount of the task's terminal at /dev/console. It comes directly after the mount of /dev,
// so that a volume can replace either of them.
void add_console(Task& task) {
  using Kind = ContainerPlan::Mount::Kind;
  auto& mounts = task.plan.mounts;
  const auto devices = std::find_if(mounts.begin(), mounts.end(),
                                    [](const auto& mount) { return mount.kind == Kind::Devices; });
  if (devices == mounts.end() || task.plan.terminal.empty()) return;
  mounts.insert(devices + 1,
                {.kind = Kind::Agent, .source = task.terminal->path(), .target = "/dev/console"});
}

// The score must be set before the volumes are mounted, because a volume can replace /proc. The
// kernel can refuse a score below the agent's score, and the task then keeps the agent's score.
void set_oom_score(const ContainerPlan& plan) {
  if (!plan.oom_score) return;
  const int file = open("/proc/self/oom_score_adj", O_WRONLY | O_CLOEXEC);
  if (file < 0) return;
  static_cast<void>(write_all(file, std::to_string(*plan.oom_score)));
  close(file);
}

[[noreturn]] void launch(Task task, int error_pipe, int end_pipe) {
  // Exit with the init. Otherwise this process could launch a task that nothing supervises.
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  const ErrorPipe errors(error_pipe);
  const Membership cgroups(task.plan, errors);
  if (!task.plan.pull_command.empty()) {
    task.progress.enter(Progress::Step::Pull);
    pull(task, errors);
  }
  await_turn(task, errors);
  task.progress.enter(Progress::Step::Fetch);
  fetch(task, cgroups, errors);
  task.progress.enter(Progress::Step::Execute);
  for (const PlannedVolume& volume : task.plan.volumes) {
    const std::string why = prepare_volume(task.plan, volume, task.user, AT_FDCWD);
    if (!why.empty()) errors.fail(why);
  }
  // Join the shared PID namespace only after the fetch. The fetcher sees the host's files, so other
  // tasks must not find it in their /proc.
  task.shared_pids->enter(errors);
  const RestartPause pause(task.folder, task.plan);
  set_oom_score(task.plan);
  task.relay->enter();
  // Enter the network only at this point, so that the image and the files are fetched over the
  // host's network.
  enter_network(task.plan, errors);
  enter_hostname(task.folder, task.plan, errors);
  set_sysctls(task.plan, errors);
  if ((task.plan.namespaces & CLONE_NEWNS) != 0) {
    add_console(task);
    enter_file_system(task.plan, task.requested_user, errors);
  }
  enter_working_folder(task.plan, task.requested_user, errors);
  protect_root(task.plan, errors);
  if (task.plan.read_only_root) enter_working_folder(task.plan, task.requested_user, errors);
  if (has_inner_init(task.plan)) run_inner_init(task, cgroups, error_pipe, end_pipe, pause);
  cgroups.enter(errors);
  run_task(task, errors);
}

// Waits until the child has started the task's program or has failed. Returns the child's error,
// which is empty on success. Returns nothing if SIGTERM or SIGQUIT arrived first.
std::optional<std::string> await_launch(int errors) {
  sigset_t ends;
  sigemptyset(&ends);
  for (const int signal : {SIGTERM, SIGQUIT}) sigaddset(&ends, signal);
  const int asked = signalfd(-1, &ends, SFD_CLOEXEC);
  std::array<pollfd, 2> both{{{errors, POLLIN, 0}, {asked, POLLIN, 0}}};
  while (poll(both.data(), both.size(), -1) < 0) continue;
  close(asked);
  if (both[1].revents != 0) return std::nullopt;
  return read_and_close(errors);
}

// Returns the namespaces that are created together with the container's first process.
std::uint64_t new_namespaces(const ContainerPlan& plan) {
  return plan.shared_pids.empty() ? plan.namespaces
                                  : plan.namespaces & ~std::uint64_t{CLONE_NEWPID};
}

// Runs the container until none of its processes is left. Returns the text for its status file.
std::string run_container(Task task) {
  Terminal terminal;
  task.terminal = &terminal;
  if (!task.plan.terminal.empty() && !terminal.open_in(task.folder, task.plan.terminal)) {
    return status_text(protocol::kUnlaunchable, std::string("terminal: ") + strerror(errno));
  }
  OutputWriters writers = task.output.writers();
  // The fetch and pull programs write to `stderr` directly, so record a timestamp for their output
  // in advance.
  if (!task.plan.fetch_command.empty() || !task.plan.pull_command.empty())
    writers.errors.note_time();
  Relay relay(writers);
  task.relay = &relay;
  std::array<int, 2> errors{};
  std::array<int, 2> end_pipe{};
  if (!relay.open(task.signals, task.plan.cgroups.empty()) ||
      pipe2(errors.data(), O_CLOEXEC) != 0 || pipe2(end_pipe.data(), O_CLOEXEC) != 0) {
    return status_text(protocol::kUnlaunchable, std::string("pipe: ") + strerror(errno));
  }
  pid_t first = fork_with(new_namespaces(task.plan));
  if (first == 0) launch(task, errors[1], end_pipe[1]);
  const std::string no_fork = first < 0 ? std::string("fork: ") + strerror(errno) : "";
  close(errors[1]);
  close(end_pipe[1]);
  const std::optional<std::string> error = await_launch(errors[0]);
  if (first < 0 || !error || !error->empty()) {
    if (first > 0) kill(first, SIGKILL);
    kill_all(task.plan.cgroups);
    relay.finish();
    const std::string why = no_fork + error.value_or("killed before the program ran");
    report(task.progress.text(why));
    return error ? status_text(protocol::kUnlaunchable, why)
                 : status_text(protocol::kKilled, end_text(SIGKILL));
  }
  first = task.shared_pids->successor_of(first);
  task.progress.enter(Progress::Step::Done);
  unlink((task.folder + protocol::kStartingLink).c_str());
  terminal.start(writers.output);
  setpgid(first, first);  // The child also calls setpgid(), because either process may run first.
  report(task.progress.text() + protocol::kStarted);
  close(protocol::kReportPipe);
  int status = 0;
  // An inner init expects SIGTERM, and sends the stop signal itself.
  if (has_inner_init(task.plan)) {
    task.plan.image.stop_signal.clear();
  } else {
    read_image(task.folder, task.plan);
  }
  const bool killed =
      wait_for(first, task.signals, AgentWatch(task.life), task.output, relay, task.plan, status);
  kill_all(task.plan.cgroups);
  relay.finish();
  task.output.shorten();
  // An inner init, if there is one, writes the program's status to this pipe.
  std::string end = read_and_close(end_pipe[0]);
  if (end.empty()) end = end_text(status);
  return killed ? status_text(protocol::kKilled, end) : end;
}

int main(char** arguments) {
  Task task{.folder = arguments[1],
            .requested_user = parse_ids(arguments[2]),
            .user = parse_ids(arguments[2]),
            .life = arguments[3],
            .output = Output(arguments[4]),
            .program = arguments + 5};
  if (!set_up_init(task.life, task.output.has_times(), task.signals)) return 1;

  const std::string folder = arguments[1];
  const auto end = [&](const std::string& status) {
    return write_file(folder + protocol::kStatusFile, status) ? 0 : 1;
  };
  auto plan = read_plan(folder);
  if (!plan) {
    return end(status_text(protocol::kUnlaunchable, folder + protocol::kPlanFile + ": invalid"));
  }
  task.plan = *std::move(plan);
  // Create the cgroups before writing the pid file, because a restarted agent looks for them as
  // soon as it finds the pid.
  std::string why = make_cgroups(task.plan);
  if (why.empty()) why = lock_named_volumes(task.plan);
  SharedPids shared_pids;
  task.shared_pids = &shared_pids;
  if (why.empty() && !task.plan.shared_pids.empty()) {
    why = shared_pids.join(task.plan.shared_pids);
    if (!why.empty()) why.insert(0, "shared PID namespace: ");
  }
  if (why.empty() && !write_file(folder + protocol::kPidFile, std::to_string(getpid()))) {
    why = folder + protocol::kPidFile + ": " + strerror(errno);
  }
  if (!why.empty()) {
    report(task.progress.text(why));
    return end(status_text(protocol::kUnlaunchable, why));
  }
  const std::string secrets = task.plan.secrets;
  const std::string status = run_container(std::move(task));
  remove_secret_files(secrets);
  return end(status);
}

}  // namespace
}  // namespace meseta::init

int main(int argc, char** argv) {
  namespace protocol = meseta::init_protocol;
  const std::string_view first = argc > 4 ? argv[1] : "";
  if (first == protocol::kExec || first == protocol::kExecLegacy) {
    return meseta::init::exec_in_container(argv + 2, argv[4], argv + 4);
  }
  if (first == protocol::kExecFile && argc > 5) {
    return meseta::init::exec_in_container(argv + 2, argv[4], argv + 5);
  }
  if (first == protocol::kNestedKept && argc > 7) {
    meseta::init::keep_nested(argv + 2);
    return meseta::init::run_nested(argv + 3);
  }
  if (first == protocol::kNested && argc > 6) return meseta::init::run_nested(argv + 2);
  if (argc == 2 && std::string_view(argv[1]) == protocol::kKeepPids)
    return meseta::init::keep_shared_pids();
  if (argc < 6) {
    std::fprintf(stderr, "meseta-init: only an agent can start this program; run `meseta agent`\n");
    return 2;
  }
  return meseta::init::main(argv);
}
