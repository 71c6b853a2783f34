#include "harness/trials/trial_keeper.hpp"

#include <fcntl.h>
#include <netinet/in.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/secret.hpp"
#include "engine/base/try.hpp"
#include "harness/front/master_ports.hpp"
#include "harness/processes/descendants.hpp"
#include "harness/trials/trial_command.hpp"
#include "harness/trials/trial_phases.hpp"
#include "planning/run/stopwatch.hpp"

namespace meseta::harness {

namespace {

constexpr std::size_t kOutputBytesMax = 16 << 10;
constexpr int kKeeperPauseMs = 200;
constexpr int kStillSecondsMax = 300;
// The ports for `{port}` are 20000 to 29999, which is below both the ports of tasks and Linux's
// ephemeral ports.
constexpr int kOwnPortFirst = 20'000;
constexpr int kOwnPorts = 10'000;
// The time between SIGTERM and SIGKILL for the trial's processes. It is longer than the grace
// period that the cluster process gives the command.
constexpr Duration kKeeperGrace = seconds(2);

auto refuse_trial(const char* what) {
  const int error = errno;
  return refuse(std::string("cannot get ") + what + " for a trial: " + std::strerror(error));
}

// A pipe, and the last kOutputBytesMax bytes that were read from it.
struct OutputTail {
  Descriptor reader;
  Descriptor writer;
  std::string text;

  [[nodiscard]] bool open() {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) return false;
    reader = Descriptor(ends[0]);
    writer = Descriptor(ends[1]);
    return fcntl(reader.get(), F_SETFL, O_NONBLOCK) == 0;
  }

  // Reads up to 64 KiB, which is the capacity of a pipe.
  void read() {
    std::array<char, 64 << 10> part;
    const ssize_t size = ::read(reader.get(), part.data(), part.size());
    if (size > 0) text.append(part.data(), static_cast<std::size_t>(size));
    if (text.size() > kOutputBytesMax) text.erase(0, text.size() - kOutputBytesMax);
  }
};

// Returns a free TCP port for `{port}`. Binding the port would keep the command from using it. So
// `claim` is bound to an abstract Unix socket name that contains the port number, which keeps all
// other trials from choosing that port, even trials of other checks.
Result<std::uint16_t> claim_port(Descriptor& claim) {
  for (int step = 0; step < kOwnPorts; ++step) {
    const auto port = static_cast<std::uint16_t>(kOwnPortFirst + (getpid() + step) % kOwnPorts);
    sockaddr_un name{.sun_family = AF_UNIX};
    ("meseta-trial-port-" + std::to_string(port)).copy(&name.sun_path[1], sizeof name.sun_path - 1);
    const sockaddr_in address{.sin_family = AF_INET, .sin_port = htons(port)};
    claim = Descriptor(socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0));
    const Descriptor probe(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
    if (bind(claim.get(), reinterpret_cast<const sockaddr*>(&name), sizeof name) == 0 &&
        bind(probe.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0)
      return port;
  }
  return refuse_trial("a value for {port}");
}

// Returns the ZooKeeper URL for the trial. Its path has a random suffix, because another check may
// run the same seed at the same time.
std::optional<StoreUrl> zookeeper_of(const FrameworkTrialOptions& options,
                                     const FrameworkTrial& trial) {
  constexpr std::size_t kRandomDigits = 8;
  std::optional<StoreUrl> url = options.zookeeper;
  if (url)
    url->path +=
        "/seed-" + std::to_string(trial.seed) + "-" + new_secret().substr(0, kRandomDigits);
  return url;
}

[[noreturn]] void become_cluster(const TrialSetting& setting, int keeper, const OutputTail& log) {
  prctl(PR_SET_NAME, "trial-cluster");
  adopt_orphans(keeper);
  dup2(log.writer.get(), STDOUT_FILENO);
  dup2(log.writer.get(), STDERR_FILENO);
  run_trial_phases(setting);
  if (getppid() != keeper) remove_tree(setting.folder.root->path());
  _exit(0);
}

// Collects the trial's output until the cluster process ends or hangs. Returns a description of
// what went wrong with that process, or an empty string if it exited normally.
std::string watch_cluster(int cluster, const TrialBoard& board, OutputTail& output,
                          OutputTail& log) {
  std::uint64_t ticks = 0;
  planning::Stopwatch looked;
  // Count the seconds without progress one by one, so that a period in which the whole machine was
  // frozen counts as only one second.
  for (int still_seconds = 0; still_seconds < kStillSecondsMax;) {
    std::array<pollfd, 2> pipes{{{output.reader.get(), POLLIN, 0}, {log.reader.get(), POLLIN, 0}}};
    // Pause for 2 ms, so that the keeper does not use a whole CPU if the command prints
    // continuously.
    if (poll(pipes.data(), pipes.size(), kKeeperPauseMs) > 0) poll(nullptr, 0, 2);
    output.read();
    log.read();
    if (int status = 0; waitpid(cluster, &status, WNOHANG) == cluster) {
      return status == 0 ? "" : exit_in_words(status);
    }
    if (is_asked_to_end()) return "was stopped by a signal";
    if (looked.elapsed() < seconds(1)) continue;
    looked = {};
    const std::uint64_t before = std::exchange(ticks, board.ticks.load());
    still_seconds = ticks == before ? still_seconds + 1 : 0;
  }
  return "made no progress for " + std::to_string(kStillSecondsMax) + " s";
}

Result<TrialOutcome> supervise_trial(const FrameworkTrialOptions& options,
                                     const FrameworkTrial& trial, TrialBoard& board) {
  const planning::Stopwatch since;
  const auto folder = TrialFolder::make(options.command);
  TRY(folder);
  const Descriptor holder(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0));
  const auto port = hold_port(holder, "127.0.0.1", 0);
  if (!port) return refuse("cannot get a port for a trial: " + port.error().message);
  Descriptor claim;
  const auto own_port =
      has_placeholder(options, "{port}") ? claim_port(claim) : Result<std::uint16_t>(0);
  TRY(own_port);
  OutputTail output;
  OutputTail log;
  if (!output.open() || !log.open()) return refuse_trial("a pipe");
  const auto starter = trial.scenario.external.real_executors
                           ? ProgramStarter::make(folder->root->path(), output.writer.get())
                           : nullptr;
  TRY(starter);
  const TrialSetting setting{options,       trial,
                             board,         *folder,
                             *port,         output.writer.get(),
                             *own_port,     zookeeper_of(options, trial),
                             starter->get()};
  const int keeper = getpid();
  const int cluster = fork();
  if (cluster < 0) return refuse_trial("a process");
  if (cluster == 0) become_cluster(setting, keeper, log);
  if (*starter) (*starter)->release();

  const std::string trouble = watch_cluster(cluster, board, output, log);
  const bool all_ended = end_descendants(kKeeperGrace);
  // Ignore an error here, because the trial has already reported if ZooKeeper is unreachable.
  if (setting.zookeeper) static_cast<void>(remove_zookeeper_path(*setting.zookeeper));
  output.read();
  log.read();
  auto outcome = board.reported();
  if (!trouble.empty() || !outcome) {
    return TrialOutcome{
        .error = "a failure of Meseta, not of the framework: the simulated cluster " +
                 (trouble.empty() ? "ended without a verdict" : trouble),
        .output = log.text};
  }
  if (!all_ended) {
    outcome->error = "cannot terminate the command's processes:";
    for (const int pid : descendants()) outcome->error += " " + std::to_string(pid);
  }
  outcome->output = output.text;
  outcome->elapsed = since.elapsed();
  return *outcome;
}

// Redirects stdin to /dev/null. If stdout or stderr is closed, it is also opened as /dev/null, so
// that a pipe does not get its descriptor number.
void drop_input() {
  close(STDIN_FILENO);
  for (int file = 0; file >= 0 && file <= STDERR_FILENO;) file = open("/dev/null", O_RDWR);
}

}  // namespace

Result<int> start_keeper(const FrameworkTrialOptions& options, const FrameworkTrial& trial,
                         TrialBoard& board) {
  const int parent = getpid();
  const int keeper = fork();
  if (keeper < 0) return refuse_trial("a process");
  if (keeper > 0) return keeper;
  setsid();
  prctl(PR_SET_NAME, "trial-keeper");
  adopt_orphans(parent);
  std::signal(SIGPIPE, SIG_IGN);
  drop_input();
  const auto outcome = supervise_trial(options, trial, board);
  board.report(outcome ? *outcome : TrialOutcome{.error = outcome.error().message});
  _exit(0);
}

}  // namespace meseta::harness
