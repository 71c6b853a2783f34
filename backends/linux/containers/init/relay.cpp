#include "backends/linux/containers/init/relay.hpp"

#include <fcntl.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/signalfd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <string>

#include "backends/linux/containers/init/program.hpp"

namespace meseta::init {

bool Relay::open(const sigset_t& signals, bool named) {
  for (Stream& stream : streams_) {
    struct stat about {};
    if (fstat(stream.to.file(), &about) != 0 || !S_ISREG(about.st_mode)) continue;
    const bool opened = (named && stream.open_named()) || stream.open_unnamed();
    if (!opened) return false;
    // The program opens /dev/stdout as the task's user, so the pipe must be open to all users. That
    // is safe, because the pipe can be reached only through /proc/PID/fd, which is closed to other
    // users.
    fchmod(stream.writer.get(), 0666);
  }
  signals_ = Descriptor(signalfd(-1, &signals, SFD_CLOEXEC));
  return signals_.get() >= 0;
}

void Relay::enter() {
  for (const Stream& stream : streams_) {
    if (stream.writer.get() >= 0) dup2(stream.writer.get(), stream.to.file());
  }
  *this = Relay();
}

int Relay::wait(const sigset_t& signals, siginfo_t& asked, const timespec& pause) {
  using std::chrono::steady_clock;
  if (signals_.get() < 0) return sigtimedwait(&signals, &asked, &pause);
  const auto end = steady_clock::now() + std::chrono::seconds(pause.tv_sec) +
                   std::chrono::nanoseconds(pause.tv_nsec);
  std::array<pollfd, 3> all{{{streams_[0].reader.get(), POLLIN, 0},
                             {streams_[1].reader.get(), POLLIN, 0},
                             {signals_.get(), POLLIN, 0}}};
  while (all.back().revents == 0) {
    const auto left = std::chrono::ceil<std::chrono::milliseconds>(end - steady_clock::now());
    if (left.count() <= 0) break;
    poll(all.data(), all.size(), static_cast<int>(left.count()));
    for (std::size_t i = 0; i < streams_.size(); ++i) {
      if (all[i].revents != 0) streams_[i].copy();
    }
  }
  const timespec none{};
  return sigtimedwait(&signals, &asked, &none);
}

void Relay::finish() {
  for (Stream& stream : streams_) {
    int left = 0;
    ioctl(stream.reader.get(), FIONREAD, &left);
    for (ssize_t size = 1; left > 0 && size > 0; left -= static_cast<int>(size))
      size = stream.copy();
    stream.report_dropped();
  }
}

// Creates a named pipe, opens it, and removes its name immediately. The folder's owner could
// replace the pipe before it is opened, so the opened file is checked.
bool Relay::Stream::open_named() {
  const std::string path = std::string(name) + ".pipe";
  if (mkfifo(path.c_str(), 0600) != 0) return false;
  reader =
      Descriptor(::open(path.c_str(), O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_NOCTTY | O_CLOEXEC));
  unlink(path.c_str());
  struct stat about {};
  if (fstat(reader.get(), &about) != 0 || !S_ISFIFO(about.st_mode) || about.st_nlink != 0 ||
      about.st_uid != geteuid()) {
    return false;
  }
  const std::string same = "/proc/self/fd/" + std::to_string(reader.get());
  writer = Descriptor(::open(same.c_str(), O_WRONLY | O_CLOEXEC));
  return writer.get() >= 0;
}

bool Relay::Stream::open_unnamed() {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) return false;
  reader = Descriptor(ends[0]);
  writer = Descriptor(ends[1]);
  return fcntl(reader.get(), F_SETFL, O_NONBLOCK) == 0;
}

ssize_t Relay::Stream::copy() {
  // The buffer is as large as a pipe's capacity. It is static, so only the pages that are used take
  // memory.
  static std::array<char, 65'536> part;
  const ssize_t size = read(reader.get(), part.data(), part.size());
  if (size <= 0) return size;
  const std::string_view text(part.data(), static_cast<std::size_t>(size));
  if (const std::size_t rest = text.size() - to.write(text); rest > 0) {
    dropped += rest;
    write_errno = errno;
  } else {
    report_dropped();
  }
  return size;
}

void Relay::Stream::report_dropped() {
  if (dropped == 0) return;
  const std::string line = "meseta-init: " + std::to_string(dropped) + " bytes of " + name +
                           " were lost: " + strerror(write_errno) + "\n";
  if (write_all(STDERR_FILENO, line) == line.size()) dropped = 0;
}

}  // namespace meseta::init
