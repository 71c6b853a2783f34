#include "backends/linux/containers/volumes/archive_process.hpp"

#include <fcntl.h>
#include <sys/wait.h>

#include <array>
#include <cerrno>
#include <csignal>
#include <cstring>
#include <utility>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/spawn.hpp"
#include "backends/linux/io/reactor/pipe.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr int kArchivePipeBytes = 1 << 20;
constexpr std::size_t kArchiveReasonMax = 2'000;

std::vector<std::string> archive_command(const ArchiveOptions& options, bool packs) {
  std::vector<std::string> words{options.program, packs ? "pack" : "unpack", "--parent",
                                 std::to_string(getpid())};
  if (options.use == ArchiveOptions::Use::Move) words.emplace_back("--move");
  if (options.use == ArchiveOptions::Use::LiveClient && packs) words.emplace_back("--live");
  if (options.has_folders) words.emplace_back("--folders");
  if (options.use != ArchiveOptions::Use::Move && !packs)
    words.insert(words.end(), {"--bytes-max", std::to_string(options.bytes_max)});
  if (!options.part.from.empty()) words.insert(words.end(), {"--from", options.part.from});
  if (!options.part.folder.empty()) words.insert(words.end(), {"--into", options.part.folder});
  if (!options.replaced_folder.empty())
    words.insert(words.end(), {"--keep", options.replaced_folder});
  words.push_back(options.folder);
  return words;
}

Result<void> open_archive_pipe(Descriptor& read_end, Descriptor& write_end) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return refuse(strerror(errno));
  read_end = Descriptor(ends[0]);
  write_end = Descriptor(ends[1]);
  return {};
}

}  // namespace

// The state outlives its ArchiveProcess until the child process has been reaped.
struct ArchiveProcess::State : std::enable_shared_from_this<State> {
  explicit State(Reactor& given) : reactor(given) {}

  Result<void> start(const ArchiveOptions& options, bool packs) {
    Descriptor own;
    Descriptor child_end;
    Descriptor own_errors;
    Descriptor child_errors;
    TRY(packs ? open_archive_pipe(own, child_end) : open_archive_pipe(child_end, own));
    TRY(open_archive_pipe(own_errors, child_errors));
    fcntl(own.get(), F_SETPIPE_SZ, kArchivePipeBytes);
    Spawn spawn;
    spawn.use_default_signals();
    posix_spawn_file_actions_adddup2(spawn.actions(), child_end.get(), packs ? 1 : 0);
    if (!packs) posix_spawn_file_actions_addopen(spawn.actions(), 1, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_adddup2(spawn.actions(), child_errors.get(), 2);
    const auto started = spawn.run(archive_command(options, packs), {});
    TRY(started);
    pid = *started;
    data.emplace(reactor, std::move(own));
    errors.emplace(reactor, std::move(own_errors));
    if (!packs) kept_reader = std::move(child_end);
    read_errors();
    return {};
  }

  void read_errors() {
    errors->read([self = shared_from_this()](const std::optional<std::string>& text) {
      if (!text) return self->reactor.when_exited(self->pid, [self] { self->reap(); });
      self->reason += text->substr(0, kArchiveReasonMax - self->reason.size());
      self->read_errors();
    });
  }

  void reap() {
    int status = 0;
    if (waitpid(std::exchange(pid, 0), &status, 0) < 0)
      return report_end(refuse(std::string("cannot wait for meseta-archive: ") + strerror(errno)));
    if (status == 0) return report_end({});
    if (WIFSIGNALED(status))
      return report_end(
          refuse("meseta-archive was killed by signal " + std::to_string(WTERMSIG(status))));
    if (reason.empty())
      reason = "meseta-archive exited with status " + std::to_string(WEXITSTATUS(status));
    report_end(refuse(reason.substr(0, reason.find('\n'))));
  }

  void report_end(const Result<void>& outcome) {
    if (ended) std::exchange(ended, nullptr)(outcome);
  }

  Reactor& reactor;
  std::function<void(Result<void>)> ended;
  bool callbacks_enabled = true;
  // The child's pid. It is reset to 0 when the child is reaped, because the pid may then be reused.
  int pid = 0;
  std::optional<Pipe> data;
  std::optional<Pipe> errors;
  // The read end of the child's stdin. It stays open, so that a write after the child has exited
  // raises no SIGPIPE.
  Descriptor kept_reader;
  std::string reason;
};

ArchiveProcess::ArchiveProcess(Reactor& reactor, const ArchiveOptions& options, Job job,
                               std::function<void(Result<void>)> ended)
    : state_(std::make_shared<State>(reactor)) {
  state_->ended = std::move(ended);
  if (const auto started = state_->start(options, job == Job::Pack); !started) {
    reactor.post([state = state_, why = started.error().message] {
      state->report_end(refuse("cannot start meseta-archive: " + why));
    });
  }
}

ArchiveProcess::~ArchiveProcess() {
  state_->ended = nullptr;
  kill();
}

void ArchiveProcess::read(std::function<void(std::optional<std::string>)> done) {
  if (!state_->data) return;
  state_->data->read([state = state_, done = std::move(done)](std::optional<std::string> part) {
    if (state->callbacks_enabled) done(std::move(part));
  });
}

void ArchiveProcess::write(std::string part, std::function<void()> done) {
  if (!state_->data) return;
  state_->data->write(std::move(part), [state = state_, done = std::move(done)] {
    if (state->callbacks_enabled) done();
  });
}

void ArchiveProcess::end_input() { state_->data.reset(); }

void ArchiveProcess::kill() {
  state_->callbacks_enabled = false;
  if (state_->pid != 0) ::kill(state_->pid, SIGKILL);
  state_->data.reset();
}

}  // namespace meseta
