#include "backends/linux/containers/fetch/cache_entry.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <climits>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <functional>
#include <map>
#include <system_error>
#include <utility>

#include "backends/linux/containers/common/download_caches.hpp"
#include "backends/linux/containers/fetch/check_room.hpp"
#include "backends/linux/containers/fetch/sha256.hpp"
#include "backends/linux/containers/fetch/shown_text.hpp"
#include "backends/linux/containers/fetch/source.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace fs = std::filesystem;

namespace {

constexpr const char* kLock = "lock";
// The byte of the lock file that a process locks while it adds a file to the cache.
constexpr off_t kStoreLockByte = 0;

std::string cached_name(const std::string& uri) {
  const std::string name = percent_encoded(uri);
  return name.size() <= NAME_MAX && masked_uri(uri) == uri ? name : digest_of(uri);
}

off_t lock_byte_of(const std::string& name) {
  return static_cast<off_t>(1 + std::hash<std::string>()(name) % (std::size_t{1} << 62U));
}

bool lock_byte(int file, off_t byte) {
  struct flock range {};
  range.l_type = F_WRLCK;
  range.l_whence = SEEK_SET;
  range.l_start = byte;
  range.l_len = 1;
  return fcntl(file, F_OFD_SETLKW, &range) == 0;
}

Descriptor open_own(const std::string& path) {
  Descriptor folder(open(path.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  struct stat about {};
  const bool own = fstat(folder.get(), &about) == 0 && about.st_uid == geteuid() &&
                   (about.st_mode & (S_IWGRP | S_IWOTH)) == 0;
  return own ? std::move(folder) : Descriptor();
}

// Removes the least recently used files until the remaining files take at most `bytes_max` and
// `has_room` returns true.
void remove_oldest(const std::string& folder, std::int64_t bytes_max,
                   const std::function<bool()>& has_room) {
  std::multimap<fs::file_time_type, std::pair<fs::path, std::uintmax_t>> by_use;
  std::uintmax_t bytes = 0;
  std::error_code error;
  for (const auto& entry : fs::directory_iterator(folder, error)) {
    if (!is_cached_name(entry.path().filename().native())) continue;
    const std::uintmax_t size = entry.file_size(error);
    if (error) continue;  // The agent may have removed the file in the meantime.
    by_use.emplace(entry.last_write_time(error), std::pair(entry.path(), size));
    bytes += size;
  }
  for (const auto& [used, file] : by_use) {
    if (bytes <= static_cast<std::uintmax_t>(bytes_max) && has_room()) return;
    const auto& [path, size] = file;
    bytes -= size;
    fs::remove(path, error);
  }
}

}  // namespace

std::string cache_of(const Owner& user, const std::string& caches) {
  std::string path = caches + "/" + std::to_string(user.uid);
  if (access(path.c_str(), F_OK) == 0) return path;
  // The folder is created under a temporary name, so that no other fetcher sees it before it has
  // the right owner.
  std::string draft = path + ".XXXXXX";
  if (mkdtemp(draft.data()) != nullptr &&
      (lchown(draft.c_str(), user.uid, user.gid) != 0 ||
       renameat2(AT_FDCWD, draft.c_str(), AT_FDCWD, path.c_str(), RENAME_NOREPLACE) != 0)) {
    rmdir(draft.c_str());
  }
  return path;
}

CacheEntry::CacheEntry(std::string folder, const std::string& uri, std::string sha256)
    : path_(std::move(folder)),
      name_(cached_name(uri)),
      sha256_(std::move(sha256)),
      folder_(open_own(path_)),
      file_(find()) {
  if (file_.get() >= 0) return;
  constexpr int kShared = O_RDWR | O_CREAT | O_NOFOLLOW | O_CLOEXEC;
  lock_ = Descriptor(openat(folder_.get(), kLock, kShared, 0600));
  lock_byte(lock_.get(), lock_byte_of(name_));
  // Earlier releases name every cached file by its URI. Rename such a file to `name_`.
  renameat(folder_.get(), percent_encoded(uri).c_str(), folder_.get(), name_.c_str());
  file_ = find();  // The process that held the lock may have fetched the file.
  if (file_.get() >= 0) lock_ = Descriptor();
}

Descriptor CacheEntry::find() const {
  Descriptor file(openat(folder_.get(), name_.c_str(), O_RDONLY | O_NOFOLLOW | O_CLOEXEC));
  if (!check_sha256(file.get(), sha256_)) return Descriptor();
  futimens(file.get(), nullptr);
  return file;
}

Result<void> CacheEntry::store(const NewFile& fetched, std::int64_t bytes_max) const {
  if (folder_.get() < 0)
    return refuse(path_ + ": expected a folder that only this user can write to");
  if (fetched.size() > bytes_max) return refuse_larger_than(bytes_max);
  if (!lock_byte(lock_.get(), kStoreLockByte)) return refuse(path_ + "/lock: " + strerror(errno));
  const auto has_room = [&] {
    return check_free_space(lock_.get(), static_cast<std::uint64_t>(fetched.size()));
  };
  remove_oldest(path_, bytes_max - fetched.size(), [&] { return has_room().has_value(); });
  TRY(has_room());
  NewFile kept(bytes_max, folder_.get());
  return kept.create(name_, false)
      .and_then([&] { return copy_all(fetched.descriptor(), kept); })
      .and_then([&]() -> Result<void> {
        // Sync before the rename, so that a crash cannot leave an incomplete file under the final
        // name.
        if (fdatasync(kept.descriptor()) != 0) return refuse(strerror(errno));
        return kept.commit();
      });
}

}  // namespace meseta
