#include "backends/linux/daemon/log/log_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>
#include <mutex>
#include <utility>

#include "backends/linux/io/os/descriptor.hpp"

namespace meseta {

namespace {

struct LogFile {
  std::mutex mutex;
  std::string path;
  Descriptor file;
};

// Returns the log file of the process. The object is never destroyed, because the threads of
// modules can log while the process exits.
LogFile& process_log_file() {
  static LogFile& log = *new LogFile;
  return log;
}

Descriptor open_to_append(const std::string& path) {
  // Without O_NONBLOCK, a named pipe at the path would block the daemon.
  constexpr int kAppend = O_WRONLY | O_CREAT | O_APPEND | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC;
  return Descriptor(open(path.c_str(), kAppend, 0640));
}

bool is_at_its_path(const LogFile& log) {
  struct stat named {};
  struct stat opened {};
  return lstat(log.path.c_str(), &named) == 0 && fstat(log.file.get(), &opened) == 0 &&
         named.st_dev == opened.st_dev && named.st_ino == opened.st_ino;
}

}  // namespace

Result<void> open_log_file(const std::string& path) {
  Descriptor file = open_to_append(path);
  if (file.get() < 0) return refuse("cannot write " + path + ": " + strerror(errno));
  LogFile& log = process_log_file();
  const std::scoped_lock lock(log.mutex);
  log.path = path;
  log.file = std::move(file);
  return {};
}

bool has_log_file() {
  LogFile& log = process_log_file();
  const std::scoped_lock lock(log.mutex);
  return log.file.get() >= 0;
}

std::string log_file_path() {
  LogFile& log = process_log_file();
  const std::scoped_lock lock(log.mutex);
  return log.path;
}

void append_to_log_file(std::string_view line) {
  LogFile& log = process_log_file();
  const std::scoped_lock lock(log.mutex);
  if (!is_at_its_path(log)) {
    // If no new file can be created, keep writing to the old file.
    if (Descriptor file = open_to_append(log.path); file.get() >= 0) log.file = std::move(file);
  }
  [[maybe_unused]] const ssize_t written = write(log.file.get(), line.data(), line.size());
}

}  // namespace meseta
