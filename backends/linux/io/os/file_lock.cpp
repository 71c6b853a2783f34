#include "backends/linux/io/os/file_lock.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <cstring>
#include <thread>

namespace meseta {

namespace {

constexpr std::chrono::milliseconds kPause(10);
constexpr int kPauses = 200;

// Locks the file and returns the descriptor that holds the lock. On failure, returns a negative
// value and sets `errno`.
int lock_descriptor(const std::string& path, bool patient) {
  const int file = open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0600);
  if (file < 0) return file;
  int pauses = patient ? kPauses : 0;
  while (flock(file, LOCK_EX | LOCK_NB) != 0) {
    const int reason = errno;
    if (reason == EWOULDBLOCK && pauses-- > 0) {
      std::this_thread::sleep_for(kPause);
      continue;
    }
    close(file);
    errno = reason;
    return -1;
  }
  return file;
}

Result<int> lock_or_error(const std::string& path, bool patient) {
  const int file = lock_descriptor(path, patient);
  if (file >= 0) return file;
  if (errno == EWOULDBLOCK) return refuse(path + ": another process holds the lock");
  return refuse(path + ": " + strerror(errno));
}

}  // namespace

Result<int> lock_file(const std::string& path) { return lock_or_error(path, false); }

Result<int> await_lock(const std::string& path) { return lock_or_error(path, true); }

Result<FileLock> try_lock(const std::string& path, bool patient) {
  const int file = lock_descriptor(path, patient);
  if (file >= 0) {
    return FileLock(new int(file), [](const int* held) {
      close(*held);
      delete held;
    });
  }
  if (errno == EWOULDBLOCK) return FileLock();
  return refuse(path + ": " + strerror(errno));
}

Result<FileLock> lock_work(const std::string& folder) {
  const std::string path = folder + "/daemon.lock";
  auto lock = try_lock(path, true);
  if (lock && !*lock) return refuse(path + ": another process holds the lock");
  return lock;
}

bool is_locked(const std::string& path) {
  const int file = open(path.c_str(), O_RDWR | O_CLOEXEC | O_NOFOLLOW);
  // If no descriptor is available, the state is unknown, so assume that the file is locked.
  if (file < 0) return errno == EMFILE || errno == ENFILE;
  const bool held = flock(file, LOCK_EX | LOCK_NB) != 0;
  close(file);
  return held;
}

}  // namespace meseta
