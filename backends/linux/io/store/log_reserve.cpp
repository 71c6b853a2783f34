#include "backends/linux/io/store/log_reserve.hpp"

#include <fcntl.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>

#include "backends/linux/io/os/disk_capacity.hpp"

namespace meseta {

namespace {

constexpr const char* kSpareLog = "reserve";

}  // namespace

LogReserve::LogReserve(const std::string& database, std::uint64_t bytes)
    : folder_(database.substr(0, database.rfind('/') + 1)),
      log_path_(database + "-wal"),
      bytes_(static_cast<std::int64_t>(std::min(bytes, DiskCapacity::of(folder_).bytes / 16) / 2)) {
}

bool LogReserve::use_if_full() const {
  if (bytes_ == 0 || !DiskCapacity::of(folder_).full()) return false;
  // Never replace an existing log. After a crash, the log is still there with its records and its
  // reserved space.
  renameat2(AT_FDCWD, (folder_ + kSpareLog).c_str(), AT_FDCWD, log_path_.c_str(), RENAME_NOREPLACE);
  return true;
}

void LogReserve::replenish() {
  if (bytes_ == 0) return;
  constexpr int kWrite = O_WRONLY | O_CLOEXEC | O_NOFOLLOW;
  // Closing a descriptor releases the process's POSIX locks on the file. Opening a second
  // descriptor is safe here, because SQLite holds no locks on its log file.
  if (log_.get() < 0) log_ = Descriptor(open(log_path_.c_str(), kWrite));
  if (!allocate(log_) || has_spare_) return;
  has_spare_ = allocate(Descriptor(open((folder_ + kSpareLog).c_str(), kWrite | O_CREAT, 0600)));
}

bool LogReserve::allocate(const Descriptor& file) {
  struct stat about {};
  if (fstat(file.get(), &about) != 0) return false;
  if (about.st_blocks * S_BLKSIZE >= about.st_size + bytes_ / 4 * 3) return true;
  if (fallocate(file.get(), FALLOC_FL_KEEP_SIZE, about.st_size, bytes_) == 0) return true;
  if (errno == EOPNOTSUPP) bytes_ = 0;
  return false;
}

}  // namespace meseta
