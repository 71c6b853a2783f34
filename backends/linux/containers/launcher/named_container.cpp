#include "backends/linux/containers/launcher/named_container.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/ioctl.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <utility>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/io/os/long_output.hpp"
#include "backends/linux/io/os/read_file.hpp"

namespace meseta {

namespace {

// The interval at which an output file is polled. It is short enough for the echo of a terminal.
constexpr Duration kFollowPause = milliseconds(20);

// Returns the pid of the oldest child of the process `pid`, or 0 if it has no children.
int oldest_child(int pid) {
  const std::string id = std::to_string(pid);
  return std::atoi(read_file("/proc/" + id + "/task/" + id + "/children").value_or("").c_str());
}

// FollowedFile reads an output file while it grows. long_output.hpp explains the offsets.
struct FollowedFile {
  Descriptor file;
  std::int64_t offset = 0;
  std::string part;

  [[nodiscard]] std::int64_t size() const {
    return std::max<off_t>(lseek(file.get(), 0, SEEK_END), 0);
  }

  void read_part() {
    constexpr std::int64_t kPartMax = 64 << 10;
    const OutputStart start = output_start(file.get());
    const std::int64_t end = size();
    std::int64_t at = offset - start.offset;
    // Start again from the beginning if the file was shortened, or if the task has emptied it.
    if (at < 0 || at > end) at = 0;
    part.resize(static_cast<std::size_t>(std::min(end - at, kPartMax)));
    const ssize_t got = pread(file.get(), part.data(), part.size(), at);
    if (got < 0 || start.moving || output_start(file.get()) != start) return part.clear();
    part.resize(static_cast<std::size_t>(got));
    offset = start.offset + at + got;
  }
};

}  // namespace

void NamedContainer::connect(Reactor& reactor, const HostLauncher::StartedContainer& started) {
  host = started;
  init = started.init;
  open_terminal(reactor, host.folder);
}

void NamedContainer::open_terminal(Reactor& reactor, const std::string& folder) {
  const auto open_pipe = [&](const char* name) {
    return Descriptor(open((folder + name).c_str(), O_WRONLY | O_NONBLOCK | O_CLOEXEC));
  };
  window = open_pipe(init_protocol::kWindowFile);
  if (has_terminal()) input = std::make_unique<Pipe>(reactor, open_pipe(init_protocol::kInputFile));
}

// If the pipe is full because thousands of sizes are still unread, the new size is dropped.
void NamedContainer::resize(api::WindowSize size) const {
  const winsize next{.ws_row = size.rows, .ws_col = size.columns, .ws_xpixel = 0, .ws_ypixel = 0};
  if (has_terminal()) static_cast<void>(write(window.get(), &next, sizeof next));
}

Result<void> NamedContainer::send_signal(int signal) const {
  // SIGTERM is sent to meseta-init, which forwards it to the whole process group.
  int receiver = init;
  if (signal != SIGTERM) {
    const ContainerPlan plan = InitFolder(host.folder).plan();
    if (!plan.docker.socket.empty())
      return refuse("A Docker container can only receive SIGTERM and SIGKILL");
    receiver = oldest_child(init);
    if (outlives_agent || (kind != Kind::Nested && (plan.namespaces & CLONE_NEWPID) != 0))
      receiver = oldest_child(receiver);
  }
  if (receiver > 0) ::kill(receiver, signal);
  return {};
}

ReadOutput take_output(Reactor& reactor, const std::shared_ptr<NamedContainer>& container,
                       int file) {
  if (auto pipe = std::move(file == STDOUT_FILENO ? container->output : container->errors)) {
    return [pipe](auto done) { pipe->read(std::move(done)); };
  }
  const auto followed = std::make_shared<FollowedFile>();
  if (!container->session) {
    // Open the file through meseta-init's descriptor, because the task can replace the file at the
    // path in its sandbox.
    const std::string path =
        "/proc/" + std::to_string(container->init) + "/fd/" + std::to_string(file);
    followed->file = Descriptor(open(path.c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
    followed->offset = output_start(followed->file.get()).offset + followed->size();
  }
  return [&reactor, container, followed](const auto& done) {
    reactor.run_in_background(
        Reactor::BackgroundQueue::General, [followed] { followed->read_part(); },
        [&reactor, followed, done, last = container->end.has_value()] {
          if (!followed->part.empty()) return done(std::move(followed->part));
          if (last) return done(std::nullopt);
          reactor.after(kFollowPause, [done] { done(std::string()); });
        });
  };
}

}  // namespace meseta
