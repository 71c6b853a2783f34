#include "planning/check/worker.hpp"

#include <fcntl.h>
#include <poll.h>
#include <spawn.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <thread>
#include <utility>

#include "planning/check/frames.hpp"
#include "planning/run/module_arguments.hpp"

namespace meseta::planning {

namespace {

// The number of bytes from the end of a worker's stderr that a failure report includes.
constexpr std::size_t kErrorsMax = 64 << 10;

struct Pipe {
  std::array<int, 2> ends{-1, -1};

  [[nodiscard]] bool open() { return pipe2(ends.data(), O_CLOEXEC) == 0; }
  void close() {
    for (int& end : ends) {
      if (end >= 0) ::close(std::exchange(end, -1));
    }
  }
  int take(std::size_t end) { return std::exchange(ends[end], -1); }
  ~Pipe() { close(); }
};

std::string read_tail(int file) {
  const off_t size = lseek(file, 0, SEEK_END);
  std::string text(
      std::min<std::size_t>(static_cast<std::size_t>(std::max<off_t>(size, 0)), kErrorsMax), '\0');
  const ssize_t got = pread(file, text.data(), text.size(), size - static_cast<off_t>(text.size()));
  text.resize(static_cast<std::size_t>(std::max<ssize_t>(got, 0)));
  return text;
}

bool workers_fork = false;

// The descriptors that become the standard streams of a worker.
struct WorkerStreams {
  int in = -1;
  int out = -1;
  int errors = -1;
};

// Executes this program again as a worker. Returns 0 on success, and otherwise an errno value.
int spawn_worker(const WorkerStreams& streams, pid_t& process) {
  posix_spawn_file_actions_t actions;
  posix_spawn_file_actions_init(&actions);
  posix_spawn_file_actions_adddup2(&actions, streams.in, STDIN_FILENO);
  posix_spawn_file_actions_adddup2(&actions, streams.out, STDOUT_FILENO);
  posix_spawn_file_actions_adddup2(&actions, streams.errors, STDERR_FILENO);
  std::string program = "/proc/self/exe";
  std::string command = "serve-trials";
  std::vector<std::string> modules = module_arguments();
  std::vector<char*> arguments{program.data(), command.data()};
  for (std::string& argument : modules) arguments.push_back(argument.data());
  arguments.push_back(nullptr);
  const int error =
      posix_spawn(&process, program.c_str(), &actions, nullptr, arguments.data(), environ);
  posix_spawn_file_actions_destroy(&actions);
  return error;
}

// Forks this process to create a worker. Returns 0 on success, and otherwise an errno value.
int fork_worker(const WorkerStreams& streams, pid_t& process) {
  // Flush first, so that the child does not write this process's buffered output a second time.
  std::fflush(nullptr);
  process = fork();
  if (process != 0) return process < 0 ? errno : 0;
  dup2(streams.in, STDIN_FILENO);
  dup2(streams.out, STDOUT_FILENO);
  dup2(streams.errors, STDERR_FILENO);
  // Serve the trials on a new thread, so that an exception from a policy terminates the worker. On
  // this thread, an exception handler of the caller, such as a test runner, would catch the
  // exception and run the rest of the program in the child.
  std::thread([] { _exit(serve_trials()); }).join();
  _exit(1);
}

}  // namespace

void Worker::start_by_fork(bool forks) { workers_fork = forks; }

Result<std::unique_ptr<Worker>> Worker::start() {
  const auto refuse_with = [](int error) {
    return refuse(std::string("cannot start a worker process (") + std::strerror(error) + ")");
  };
  Pipe requests;
  Pipe answers;
  if (!requests.open() || !answers.open()) return refuse_with(errno);
  const int errors = memfd_create("stderr", MFD_CLOEXEC);
  if (errors < 0) return refuse_with(errno);

  const WorkerStreams streams{.in = requests.ends[0], .out = answers.ends[1], .errors = errors};
  pid_t process = 0;
  const int error = workers_fork ? fork_worker(streams, process) : spawn_worker(streams, process);
  if (error != 0) {
    close(errors);
    return refuse_with(error);
  }
  return std::unique_ptr<Worker>(new Worker(process, requests.take(1), answers.take(0), errors));
}

Worker::Worker(pid_t process, int requests, int answers, int errors)
    : process_(process), requests_(requests), answers_(answers), errors_(errors) {}

Worker::~Worker() {
  // A forked worker holds a copy of the request pipe's write end. It therefore never sees the end
  // of its input, and must be killed.
  if (busy() || crashed_ || workers_fork) kill(process_, SIGKILL);
  close(requests_);  // An idle worker exits when its stdin is closed.
  waitpid(process_, nullptr, 0);
  for (const int file : {answers_, errors_}) close(file);
}

void Worker::ask(const TrialRequest& request, const std::vector<Turn>& turns, Duration max) {
  first_seed_ = turns.front().seed;
  since_ = Stopwatch();
  max_ = max;
  // A write error is ignored here. It means that the worker has crashed, which read() reports.
  static_cast<void>(write_frame(requests_, request, turns));
}

std::optional<std::vector<Trial>> Worker::read() {
  std::array<char, 1 << 16> chunk;
  pollfd ready{answers_, POLLIN, 0};
  while (poll(&ready, 1, 0) > 0) {
    const ssize_t got = ::read(answers_, chunk.data(), chunk.size());
    if (got < 0 && errno == EINTR) continue;
    if (got <= 0) return fail("the process crashed");
    bytes_.append(chunk.data(), static_cast<std::size_t>(got));
    if (auto trials = take_answers()) return trials;
  }
  if (since_.elapsed() > max_) {
    return fail("the run did not end within " + std::to_string(max_ / seconds(1)) + " s");
  }
  return std::nullopt;
}

std::vector<Trial> Worker::wait() {
  for (;;) {
    if (auto trials = read()) return std::move(*trials);
    pollfd ready{answers_, POLLIN, 0};
    poll(&ready, 1, 1000);
  }
}

std::optional<std::vector<Trial>> Worker::take_answers() {
  const auto payload = whole_frame(bytes_);
  if (!payload) return std::nullopt;
  std::vector<Trial> trials;
  if (!decode_frame(*payload, trials)) return fail("the process sent an invalid answer");
  bytes_.clear();
  first_seed_.reset();
  return trials;
}

std::vector<Trial> Worker::fail(const std::string& how) {
  crashed_ = true;
  Trial trial{
      .seed = first_seed_.value_or(0), .failures = {how}, .last_events = read_tail(errors_)};
  // The first line of the worker's stderr names the CHECK that failed.
  if (!trial.last_events.empty()) {
    trial.failures.front() += ": " + trial.last_events.substr(0, trial.last_events.find('\n'));
  }
  first_seed_.reset();
  return {std::move(trial)};
}

}  // namespace meseta::planning
