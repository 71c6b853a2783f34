#include "planning/trials/in_parallel.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <string_view>
#include <utility>

#include "engine/base/try.hpp"
#include "planning/run/stopwatch.hpp"
#include "planning/trials/run_count.hpp"

namespace meseta::planning {

namespace {

// The exit status of a child process whose output is an error message instead of a result. Any
// status other than this one and 0 means that the child crashed.
constexpr int kPieceRefused = 77;

[[noreturn]] void run_piece(std::size_t piece, const PieceOfWork& work, int pipe) {
  const Result<std::string> result = work(piece);
  std::string_view rest = result ? *result : result.error().message;
  while (!rest.empty()) {
    const ssize_t written = ::write(pipe, rest.data(), rest.size());
    if (written < 0 && errno != EINTR) ::_exit(1);
    if (written > 0) rest.remove_prefix(static_cast<std::size_t>(written));
  }
  ::_exit(result ? 0 : kPieceRefused);
}

int status_of_process(int process) {
  int status = 0;
  while (::waitpid(process, &status, 0) < 0 && errno == EINTR) {
  }
  return status;
}

}  // namespace

Pieces::~Pieces() {
  for (const Running& one : running_) {
    ::kill(one.process, SIGKILL);
    status_of_process(one.process);
    ::close(one.pipe);
  }
}

Result<void> Pieces::start(std::size_t piece, const PieceOfWork& work) {
  std::array<int, 2> ends{};
  if (::pipe2(ends.data(), O_CLOEXEC) != 0) {
    return refuse(std::string("cannot create a pipe: ") + std::strerror(errno) + "; lower --jobs");
  }
  std::fflush(nullptr);
  const pid_t parent = ::getpid();
  const pid_t process = ::fork();
  if (process == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    if (::getppid() != parent) ::_exit(1);
    ::close(ends[0]);
    run_piece(piece, work, ends[1]);
  }
  const int error = errno;
  ::close(ends[1]);
  if (process < 0) {
    ::close(ends[0]);
    return refuse(std::string("cannot start a process: ") + std::strerror(error) +
                  "; lower --jobs");
  }
  running_.push_back({.piece = piece, .process = process, .pipe = ends[0]});
  return {};
}

std::optional<Pieces::Done> Pieces::wait(Duration time_max) {
  const Stopwatch watch;
  std::vector<pollfd> pipes;
  pipes.reserve(running_.size());
  for (const Running& one : running_) pipes.push_back({.fd = one.pipe, .events = POLLIN});
  for (;;) {
    const std::int64_t left =
        std::clamp<std::int64_t>((time_max - watch.elapsed()).ns / 1'000'000, 0, INT32_MAX);
    if (::poll(pipes.data(), pipes.size(), static_cast<int>(left)) <= 0) return std::nullopt;
    for (std::size_t i = 0; i < pipes.size(); ++i) {
      if (pipes[i].revents == 0) continue;
      std::array<char, 65'536> buffer{};
      const ssize_t got = ::read(pipes[i].fd, buffer.data(), buffer.size());
      if (got > 0) running_[i].bytes.append(buffer.data(), static_cast<std::size_t>(got));
      if (got == 0 || (got < 0 && errno != EINTR)) return reap(i);
    }
  }
}

Pieces::Done Pieces::reap(std::size_t index) {
  Running ended = std::move(running_[index]);
  running_.erase(running_.begin() + static_cast<std::ptrdiff_t>(index));
  ::close(ended.pipe);
  const int status = status_of_process(ended.process);
  if (WIFSIGNALED(status)) {
    const bool killed = WTERMSIG(status) == SIGKILL;
    return {ended.piece, refuse(std::string("a run was terminated by a signal: ") +
                                ::strsignal(WTERMSIG(status)) +
                                (killed ? "; if memory ran out, lower --jobs" : ""))};
  }
  if (WEXITSTATUS(status) == 0) return {ended.piece, std::move(ended.bytes)};
  if (WEXITSTATUS(status) == kPieceRefused) return {ended.piece, refuse(ended.bytes)};
  return {ended.piece,
          refuse("a run ended with exit status " + std::to_string(WEXITSTATUS(status)))};
}

Result<std::vector<std::string>> in_parallel(std::size_t count, unsigned jobs,
                                             const PieceOfWork& work, RunCount* shown) {
  std::vector<std::string> results(count);
  std::optional<Pieces::Done> failed;
  Pieces pieces;
  RunCount::Step step(shown, count);
  for (std::size_t next = 0; (next < count && !failed) || pieces.running() > 0;) {
    step.show(next - pieces.running());
    if (next < count && !failed && pieces.running() < jobs) {
      TRY(pieces.start(next++, work));
    } else if (auto done = pieces.wait(seconds(1)); done && done->result) {
      results[done->piece] = *std::move(done->result);
    } else if (done && (!failed || done->piece < failed->piece)) {
      failed = std::move(done);
    }
  }
  if (failed) return std::unexpected(failed->result.error());
  return results;
}

}  // namespace meseta::planning
