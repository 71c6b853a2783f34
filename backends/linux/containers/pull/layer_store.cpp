#include "backends/linux/containers/pull/layer_store.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <cstdint>
#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>
#include <set>
#include <system_error>
#include <utility>

#include "backends/linux/containers/common/download_caches.hpp"
#include "backends/linux/containers/common/layer_lock.hpp"
#include "backends/linux/containers/fetch/check_room.hpp"
#include "backends/linux/containers/fetch/sha256.hpp"
#include "backends/linux/containers/pull/disk_space.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/percent.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr std::size_t kDigestKindBytes = 7;  // The length of the prefix `sha256:`.

std::unexpected<Refusal> refuse_path(const std::string& path) {
  return refuse(path + ": " + strerror(errno));
}

bool exists(const std::string& path) {
  struct stat about {};
  return stat(path.c_str(), &about) == 0;
}

// Creates a folder that only this user can access, unless it exists. Fails if the existing folder
// belongs to another user.
Result<void> make_private_folder(const std::string& path) {
  if (mkdir(path.c_str(), 0700) == 0) return {};
  struct stat about {};
  if (errno != EEXIST || lstat(path.c_str(), &about) != 0) return refuse_path(path);
  if (!S_ISDIR(about.st_mode)) return refuse(path + ": not a folder");
  if (about.st_uid != geteuid()) return refuse(path + ": belongs to another user");
  return {};
}

// Removes the write permission for other users from `path`, because they could replace the layers.
// A folder with the sticky bit, or of another owner, is left unchanged.
Result<void> deny_other_writers(const std::string& path) {
  constexpr mode_t kOthersWrite = S_IWGRP | S_IWOTH;
  struct stat about {};
  if (stat(path.c_str(), &about) != 0) return refuse_path(path);
  const bool open = (about.st_mode & kOthersWrite) != 0 && (about.st_mode & S_ISVTX) == 0;
  if (!open || about.st_uid != geteuid()) return {};
  const mode_t mode = about.st_mode & 07777U & ~kOthersWrite;
  return chmod(path.c_str(), mode) == 0 ? Result<void>() : refuse_path(path);
}

}  // namespace

Result<LayerStore> LayerStore::open(const std::string& folder, std::int64_t headroom_milli) {
  const mode_t before = umask(077);
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  umask(before);
  TRY(deny_other_writers(folder));
  for (const char* const name : {"/layers", "/names", "/uses"}) {
    TRY(make_private_folder(folder + name));
  }
  return LayerStore(folder, headroom_milli);
}

std::optional<std::string> LayerStore::find(const std::string& digest) const {
  std::string path = folder_ + "/layers/" + digest.substr(kDigestKindBytes);
  return exists(path) ? std::optional(std::move(path)) : std::nullopt;
}

Result<Descriptor> LayerStore::lock_source(const std::string& source) const {
  return lock_layers(folder_, fetch_lock(digest_of(source).substr(kDigestKindBytes)),
                     LayerLock::Exclusive);
}

Result<std::string> LayerStore::get(const std::string& digest,
                                    const std::function<Result<void>(int folder)>& unpack) const {
  if (auto path = find(digest)) return *std::move(path);
  TRY(prepare_disk());
  const std::string name = digest.substr(kDigestKindBytes);
  const auto lock = lock_layers(folder_, unpack_lock(name), LayerLock::Exclusive);
  TRY(lock);
  // Another process may have unpacked the layer while this process waited for the lock.
  if (auto path = find(digest)) return *std::move(path);
  return make(folder_ + "/layers/" + name, unpack);
}

Result<std::string> LayerStore::make(const std::string& path,
                                     const std::function<Result<void>(int folder)>& unpack) const {
  const std::string draft = path + ".new";
  remove_tree(draft);
  if (mkdir(draft.c_str(), 0755) != 0) return refuse_path(draft);
  const Descriptor folder(::open(draft.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  Result<void> unpacked = unpack(folder.get());
  // Sync before the rename, so that a crash cannot leave an incomplete layer under the final name.
  if (unpacked && syncfs(folder.get()) != 0) unpacked = refuse_path(draft);
  if (unpacked && rename(draft.c_str(), path.c_str()) != 0) unpacked = refuse_path(path);
  if (unpacked) return path;
  remove_tree(draft);
  return std::unexpected(unpacked.error());
}

// The lock keeps other processes from removing the layers while this process records that they are
// in use.
Result<void> LayerStore::use(const std::string& container,
                             const std::vector<std::string>& digests) const {
  std::set<std::string>& names = DiskSpace::caches().pinned_layers;
  names.clear();
  for (const std::string& digest : digests) names.insert(digest.substr(kDigestKindBytes));
  constexpr std::array<timespec, 2> kUsedNow{{{0, UTIME_NOW}, {0, UTIME_OMIT}}};
  for (const std::string& name : names) {
    utimensat(AT_FDCWD, (folder_ + "/layers/" + name).c_str(), kUsedNow.data(), 0);
  }
  const auto record = [&]() -> Result<void> {
    const auto lock = lock_layers(folder_, kUsesLock, LayerLock::Shared);
    TRY(lock);
    const std::string path = folder_ + "/uses/" + container;
    std::ofstream file(path);
    for (const std::string& name : names) file << name << "\n";
    file.flush();
    return file ? Result<void>() : refuse_path(path);
  };
  if (container.empty() || record()) return {};
  return prepare_disk().and_then(record);
}

Result<void> LayerStore::prepare_disk() const {
  free_disk_space(DiskSpace::caches(), headroom_milli_);
  const Descriptor store(::open(folder_.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  return DiskSpace(store.get()).reserve(kInodeBytes);
}

std::string LayerStore::path_of_image(const std::string& name) const {
  const std::string encoded = percent_encoded(name);
  return folder_ + "/names/" + (encoded.size() <= NAME_MAX ? encoded : digest_of(name));
}

std::optional<std::string> LayerStore::find_image(const std::string& name) const {
  return read_file(path_of_image(name));
}

Result<void> LayerStore::save_image(const std::string& name, const std::string& config) const {
  const std::string path = path_of_image(name);
  std::string draft = folder_ + "/names/.new-XXXXXX";
  const Descriptor file(mkostemp(draft.data(), O_CLOEXEC));
  const auto size = static_cast<ssize_t>(config.size());
  const bool kept = file.get() >= 0 && write(file.get(), config.data(), config.size()) == size &&
                    fsync(file.get()) == 0 && rename(draft.c_str(), path.c_str()) == 0;
  if (kept) return {};
  const int reason = errno;
  unlink(draft.c_str());
  errno = reason;
  return refuse_path(path);
}

Result<Descriptor> LayerStore::new_file() const {
  TRY(prepare_disk());
  std::string path = folder_ + "/layers/fetched-XXXXXX";
  Descriptor file(mkostemp(path.data(), O_CLOEXEC));
  if (file.get() < 0) return refuse_path(path);
  unlink(path.c_str());
  return file;
}

}  // namespace meseta
