#include "backends/linux/containers/init/terminal.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/eventfd.h>
#include <sys/ioctl.h>
#include <sys/stat.h>

#include <array>
#include <cstdlib>
#include <string_view>
#include <utility>

#include "backends/linux/containers/common/init_protocol.hpp"
#include "backends/linux/io/os/window_size.hpp"

namespace meseta::init {

namespace {

// The most reads after the container has ended. It is limited, because a process outside of the
// container could keep writing forever.
constexpr int kLastReadsMax = 1'024;

// Creates and opens a named pipe. It is also opened for writing, so that reading does not reach the
// end of the pipe when an agent closes it.
Descriptor named_pipe(const std::string& path) {
  if (mkfifo(path.c_str(), 0600) != 0) return Descriptor();
  return Descriptor(open(path.c_str(), O_RDWR | O_CLOEXEC));
}

}  // namespace

Terminal::~Terminal() {
  if (!thread_.joinable()) return;
  eventfd_write(stop_.get(), 1);
  thread_.join();
}

bool Terminal::open(const std::string& size, Descriptor input, Descriptor window) {
  input_ = std::move(input);
  window_ = std::move(window);
  if (input_.get() < 0 || window_.get() < 0) return false;
  stop_ = Descriptor(eventfd(0, EFD_CLOEXEC));
  outside_ = Descriptor(posix_openpt(O_RDWR | O_NOCTTY | O_CLOEXEC | O_NONBLOCK));
  if (stop_.get() < 0 || outside_.get() < 0 || unlockpt(outside_.get()) != 0) return false;
  inside_ = Descriptor(ioctl(outside_.get(), TIOCGPTPEER, O_RDWR | O_NOCTTY | O_CLOEXEC));
  const winsize first = parse_window_size(size);
  return inside_.get() >= 0 && ioctl(outside_.get(), TIOCSWINSZ, &first) == 0;
}

bool Terminal::open_in(const std::string& folder, const std::string& size) {
  return open(size, named_pipe(folder + init_protocol::kInputFile),
              named_pipe(folder + init_protocol::kWindowFile));
}

std::string Terminal::path() const {
  unsigned number = 0;
  return ioctl(outside_.get(), TIOCGPTN, &number) == 0 ? "/dev/pts/" + std::to_string(number) : "";
}

void Terminal::enter(uid_t user, const ErrorPipe& errors) const {
  const int inside = inside_.get();
  if (inside < 0) {
    setpgid(0, 0);
    return;
  }
  errors.check(setsid() >= 0 && ioctl(inside, TIOCSCTTY, 0) == 0 &&
                   fchown(inside, user, static_cast<gid_t>(-1)) == 0,
               "terminal");
  for (const int file : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) dup2(inside, file);
  setenv("TERM", "xterm", 0);
}

void Terminal::start(OutputWriter output) {
  if (inside_.get() >= 0) thread_ = std::thread([this, output] { copy(output); });
}

// If the disk is full or the reader has disconnected, the output is lost.
bool Terminal::copy_output(OutputWriter& output) const {
  std::array<char, 4'096> part{};
  const ssize_t size = read(outside_.get(), part.data(), part.size());
  if (size <= 0) return false;
  static_cast<void>(output.write({part.data(), static_cast<std::size_t>(size)}));
  return true;
}

void Terminal::copy(OutputWriter output) const {
  std::array<char, 4'096> typed{};
  std::string_view unwritten;
  int input = input_.get();
  int window = window_.get();
  for (;;) {
    const short events = unwritten.empty() ? POLLIN : POLLIN | POLLOUT;
    std::array<pollfd, 4> all{{{stop_.get(), POLLIN, 0},
                               {window, POLLIN, 0},
                               {unwritten.empty() ? input : -1, POLLIN, 0},
                               {outside_.get(), events, 0}}};
    poll(all.data(), all.size(), -1);
    if (all[0].revents != 0) break;
    if (all[1].revents != 0) {
      if (const auto size = read_window_size(window)) ioctl(outside_.get(), TIOCSWINSZ, &*size);
      // Handle size changes first, so that the program has the new size before it gets any input
      // that was typed after the change.
      continue;
    }
    if (all[2].revents != 0) {
      const ssize_t size = read(input, typed.data(), typed.size());
      if (size <= 0) input = -1;
      if (size > 0) unwritten = {typed.data(), static_cast<std::size_t>(size)};
    }
    if ((all[3].revents & POLLOUT) != 0) {
      const ssize_t size = write(outside_.get(), unwritten.data(), unwritten.size());
      if (size > 0) unwritten.remove_prefix(static_cast<std::size_t>(size));
    }
    copy_output(output);
  }
  for (int reads = 0; reads < kLastReadsMax && copy_output(output); ++reads) continue;
}

}  // namespace meseta::init
