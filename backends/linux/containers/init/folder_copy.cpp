#include "backends/linux/containers/init/folder_copy.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sys/sendfile.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <climits>
#include <cstdio>
#include <map>
#include <memory>
#include <utility>

#include "backends/linux/containers/init/file_user.hpp"
#include "backends/linux/io/os/descriptor.hpp"

namespace meseta::init {

namespace {

// FolderCopy copies a folder recursively. It addresses each entry by its whole relative path, so
// the maximum length of a path limits the depth of the recursion.
struct FolderCopy {
  int from;
  int to;
  const Ids& reader;
  std::map<std::pair<dev_t, ino_t>, std::string> linked;
  std::size_t entries = 0;

  [[nodiscard]] bool can_read(const char* path, struct stat& about) const {
    const FileUser rights(reader.uid, reader.gid);
    if (fstatat(from, path, &about, AT_SYMLINK_NOFOLLOW) != 0) return false;
    if (!S_ISREG(about.st_mode) && !S_ISDIR(about.st_mode)) return true;
    return Descriptor(openat(from, path, O_RDONLY | O_CLOEXEC)).get() >= 0;
  }

  bool copy_file(const char* path, const struct stat& about) {
    if (about.st_nlink > 1) {
      const auto [first, fresh] = linked.try_emplace({about.st_dev, about.st_ino}, path);
      if (!fresh) return linkat(to, first->second.c_str(), to, path, 0) == 0;
    }
    const Descriptor source(openat(from, path, O_RDONLY | O_CLOEXEC));
    const Descriptor target(openat(to, path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
    ssize_t sent = source.get() < 0 || target.get() < 0 ? -1 : 1;
    while (sent > 0) sent = sendfile(target.get(), source.get(), nullptr, 1U << 30U);
    return sent == 0;
  }

  [[nodiscard]] bool copy_link(const char* path) const {
    std::string target(PATH_MAX, '\0');
    return readlinkat(from, path, target.data(), target.size()) > 0 &&
           symlinkat(target.c_str(), to, path) == 0;
  }

  bool copy_entries(const std::string& path) {
    const auto names = names_in(from, path);
    if (!names || (path != "." && mkdirat(to, path.c_str(), 0700) != 0)) return false;
    entries += names->size();
    return std::all_of(names->begin(), names->end(),
                       [&](const std::string& name) { return copy((path + "/" + name).c_str()); });
  }

  bool copy(const char* path) {
    struct stat about {};
    if (!can_read(path, about)) return errno == EACCES;
    const mode_t mode = about.st_mode;
    if (S_ISCHR(mode) || S_ISBLK(mode) || S_ISSOCK(mode)) return true;
    if (S_ISDIR(mode) && !copy_entries(path)) return false;
    if (S_ISREG(mode) && !copy_file(path, about)) return false;
    if (S_ISLNK(mode) && !copy_link(path)) return false;
    if (S_ISFIFO(mode) && mkfifoat(to, path, 0600) != 0) return false;
    const bool root = reader.uid == 0;
    const std::array times{about.st_atim, about.st_mtim};
    return fchownat(to, path, root ? about.st_uid : reader.uid, root ? about.st_gid : reader.gid,
                    AT_SYMLINK_NOFOLLOW) == 0 &&
           (S_ISLNK(mode) || fchmodat(to, path, mode & 07777U, 0) == 0) &&
           utimensat(to, path, times.data(), AT_SYMLINK_NOFOLLOW) == 0;
  }
};

// Moves the entries of the subfolder `from` of `folder` into `to`. If root owns `to`, then `to`
// also gets the owner and mode of `from`. Otherwise it keeps its owner and mode.
bool move_entries(int folder, const std::string& from, int to) {
  struct stat source {};
  struct stat target {};
  const auto names = names_in(folder, from);
  if (!names || fstatat(folder, from.c_str(), &source, 0) != 0 || fstat(to, &target) != 0)
    return false;
  for (const std::string& name : *names) {
    const std::string path = from + "/" + name;
    if (renameat2(folder, path.c_str(), to, name.c_str(), RENAME_NOREPLACE) != 0 && errno != EEXIST)
      return false;
  }
  return target.st_uid != 0 || (fchmod(to, source.st_mode & 07777U) == 0 &&
                                fchown(to, source.st_uid, source.st_gid) == 0);
}

}  // namespace

std::optional<std::vector<std::string>> names_in(int folder, const std::string& path,
                                                 std::size_t count_max) {
  const int file = openat(folder, path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  const std::unique_ptr<DIR, int (*)(DIR*)> list(file < 0 ? nullptr : fdopendir(file), closedir);
  if (!list) return std::nullopt;
  std::vector<std::string> names;
  while (names.size() < count_max) {
    errno = 0;
    const dirent* const entry = readdir(list.get());
    if (entry == nullptr && errno != 0) return std::nullopt;
    if (entry == nullptr) break;
    const std::string_view name = entry->d_name;
    if (name != "." && name != "..") names.emplace_back(name);
  }
  return names;
}

bool copy_folder(int from, int to, const Ids& reader) {
  FolderCopy all{.from = from, .to = to, .reader = reader, .linked = {}};
  return all.copy(".") && (all.entries == 0 || syncfs(to) == 0);
}

bool finish_copy(int folder) {
  struct stat about {};
  if (fstatat(folder, "copy", &about, 0) != 0) return errno == ENOENT;
  const Descriptor data(openat(folder, "data", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (data.get() < 0)
    return errno == ENOENT && renameat(folder, "copy", folder, "data") == 0 && fsync(folder) == 0;
  return move_entries(folder, "copy", data.get()) && renameat(folder, "copy", folder, "draft") == 0;
}

bool move_draft(int folder, int to) { return move_entries(folder, "draft", to); }

}  // namespace meseta::init
