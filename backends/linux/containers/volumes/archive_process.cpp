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

std::vector<std::string> archive_command(const ArchiveTerms& terms, bool packs) {
  std::vector<std::string> words{terms.program, packs ? "pack" : "unpack", "--parent",
                                 std::to_string(getpid())};
  if (terms.use == ArchiveTerms::Use::Move) words.emplace_back("--move");
  if (terms.use == ArchiveTerms::Use::LiveClient && packs) words.emplace_back("--live");
  if (terms.has_folders) words.emplace_back("--folders");
  if (terms.use != ArchiveTerms::Use::Move && !packs)
    words.insert(words.end(), {"--bytes-max", std::to_string(terms.bytes_max)});
  if (!terms.part.from.empty()) words.insert(words.end(), {"--from", terms.part.from});
  if (!terms.part.folder.empty()) words.insert(words.end(), {"--into", terms.part.folder});
  if (!terms.replaced_folder.empty()) words.insert(words.end(), {"--keep", terms.replaced_folder});
  words.push_back(terms.folder);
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

  Result<void> start(const ArchiveTerms& terms, bool packs) {
    Descriptor own;
    Descriptor its;
    Descriptor own_errors;
    Descriptor its_errors;
    TRY(packs ? open_archive_pipe(own, its) : open_archive_pipe(its, own));
    TRY(open_archive_pipe(own_errors, its_errors));
    fcntl(own.get(), F_SETPIPE_SZ, kArchivePipeBytes);
    Spawn spawn;
    spawn.use_default_signals();
    posix_spawn_file_actions_adddup2(spawn.actions(), its.get(), packs ? 1 : 0);
    if (!packs) posix_spawn_file_actions_addopen(spawn.actions(), 1, "/dev/null", O_WRONLY, 0);
    posix_spawn_file_actions_adddup2(spawn.actions(), its_errors.get(), 2);
    const auto started = spawn.run(archive_command(terms, packs), {});
    TRY(started);
    pid = *started;
    data.emplace(reactor, std::move(own));
    errors.emplace(reactor, std::move(own_errors));
    if (!packs) kept_reader = std::move(its);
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
      return tell(refuse(std::string("cannot wait for meseta-archive: ") + strerror(errno)));
    if (status == 0) return tell({});
    if (WIFSIGNALED(status))
      return tell(
          refuse("meseta-archive was killed by signal " + std::to_string(WTERMSIG(status))));
    if (reason.empty())
      reason = "meseta-archive exited with status " + std::to_string(WEXITSTATUS(status));
    tell(refuse(reason.substr(0, reason.find('\n'))));
  }

  void tell(const Result<void>& outcome) {
    if (ended) std::exchange(ended, nullptr)(outcome);
  }

  Reactor& reactor;
  std::function<void(Result<void>)> ended;
  bool wanted = true;
  // The child's pid. It is reset to 0 when the child is reaped, because the pid may then be reused.
  int pid = 0;
  std::optional<Pipe> data;
  std::optional<Pipe> errors;
  // The read end of the child's stdin. It stays open, so that a write after the child has exited
  // raises no SIGPIPE.
  Descriptor kept_reader;
  std::string reason;
};

ArchiveProcess::ArchiveProcess(Reactor& reactor, const ArchiveTerms& terms, Job job,
                               std::function<void(Result<void>)> ended)
    : state_(std::make_shared<State>(reactor)) {
  state_->ended = std::move(ended);
  if (const auto started = state_->start(terms, job == Job::Pack); !started) {
    reactor.post([state = state_, why = started.error().message] {
      state->tell(refuse("cannot start meseta-archive: " + why));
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
    if (state->wanted) done(std::move(part));
  });
}

void ArchiveProcess::write(std::string part, std::function<void()> done) {
  if (!state_->data) return;
  state_->data->write(std::move(part), [state = state_, done = std::move(done)] {
    if (state->wanted) done();
  });
}

void ArchiveProcess::end_input() { state_->data.reset(); }

void ArchiveProcess::kill() {
  state_->wanted = false;
  if (state_->pid != 0) ::kill(state_->pid, SIGKILL);
  state_->data.reset();
}

}  // namespace meseta
