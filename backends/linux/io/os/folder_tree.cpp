#include "backends/linux/io/os/folder_tree.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <linux/fs.h>
#include <sys/ioctl.h>
#include <sys/mount.h>
#include <unistd.h>

#include <cerrno>
#include <memory>
#include <string_view>
#include <utility>
#include <vector>

#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta {

namespace {

using OpenFolder = std::unique_ptr<DIR, int (*)(DIR*)>;

// Opens `name` in the folder `above` without following a link. Fails if `name` is a mount point,
// because the files there belong to someone else.
Descriptor open_in_mount(int above, const char* name, int flags) {
  // The root of the tree, which is opened with AT_FDCWD, may be on any mount.
  return open_within(above, name, flags | O_NOFOLLOW, above == AT_FDCWD ? 0 : RESOLVE_NO_XDEV);
}

// Opens the folder `name` in `above`. Returns null if it is not a folder, is not accessible, or is
// a mount point.
OpenFolder open_folder(int above, const char* name) {
  Descriptor file = open_in_mount(above, name, O_RDONLY | O_DIRECTORY);
  return {file.get() < 0 ? nullptr : fdopendir(file.release()), closedir};
}

// One folder on the path from the root to the folder that is currently being visited.
struct Level {
  struct stat status {};
  // The subfolders that remain to be visited. They are taken from the back.
  std::vector<std::string> folders;
};

Level enter(DIR* folder, const TreeVisitor& visitor) {
  Level level;
  fstat(dirfd(folder), &level.status);
  while (const dirent* const entry = readdir(folder)) {
    const std::string_view name = entry->d_name;
    struct stat about {};
    if (name == "." || name == ".." ||
        fstatat(dirfd(folder), entry->d_name, &about, AT_SYMLINK_NOFOLLOW) != 0) {
      continue;
    }
    const bool is_folder = S_ISDIR(about.st_mode);
    if (is_folder && about.st_dev != level.status.st_dev) {
      visitor.mounted(dirfd(folder), entry->d_name);
      continue;
    }
    if (is_folder) level.folders.emplace_back(name);
    visitor.found(dirfd(folder), entry->d_name, about);
  }
  return level;
}

bool is_same_folder(DIR* folder, const Level& level) {
  struct stat about {};
  return fstat(dirfd(folder), &about) == 0 && about.st_ino == level.status.st_ino &&
         about.st_dev == level.status.st_dev;
}

// Walks down `way` from the root, and returns the deepest folder that has not been moved. Truncates
// `way` after that folder.
OpenFolder reopen_path(const std::string& root, std::vector<Level>& way) {
  OpenFolder here = open_folder(AT_FDCWD, root.c_str());
  for (std::size_t i = 1; here && i < way.size(); ++i) {
    OpenFolder next = open_folder(dirfd(here.get()), way[i - 1].folders.back().c_str());
    if (!next || !is_same_folder(next.get(), way[i])) {
      way.resize(i);
      break;
    }
    here = std::move(next);
  }
  return here;
}

void visit_below(const std::string& root, const TreeVisitor& visitor) {
  OpenFolder here = open_folder(AT_FDCWD, root.c_str());
  if (!here) return;
  std::vector<Level> way{enter(here.get(), visitor)};
  for (;;) {
    if (!way.back().folders.empty()) {  // Descend into the next subfolder.
      OpenFolder next = open_folder(dirfd(here.get()), way.back().folders.back().c_str());
      if (next) {
        here = std::move(next);
        way.push_back(enter(here.get(), visitor));
        continue;
      }
    } else {  // All subfolders are done, so return to the parent folder.
      way.pop_back();
      if (way.empty()) return;
      here = open_folder(dirfd(here.get()), "..");
      if (!here || !is_same_folder(here.get(), way.back())) here = reopen_path(root, way);
      if (!here) return;
    }
    visitor.left(dirfd(here.get()), way.back().folders.back().c_str());
    way.back().folders.pop_back();
  }
}

std::string path_of_open(const Descriptor& file) {
  return "/proc/thread-self/fd/" + std::to_string(file.get());
}

void clear_attributes(int folder, const char* name) {
  const Descriptor found = open_in_mount(folder, name, O_PATH);
  struct stat about {};
  // Only regular files and folders are opened, because opening a device can have side effects.
  if (fstat(found.get(), &about) != 0 || !(S_ISREG(about.st_mode) || S_ISDIR(about.st_mode)))
    return;
  // Leave a file with several hard links alone, because another link may be outside the tree.
  if (S_ISREG(about.st_mode) && about.st_nlink > 1) return;
  const Descriptor file(open(path_of_open(found).c_str(), O_RDONLY | O_NONBLOCK | O_CLOEXEC));
  unsigned attributes = 0;
  if (ioctl(file.get(), FS_IOC_GETFLAGS, &attributes) != 0) return;
  attributes &= ~unsigned{FS_IMMUTABLE_FL | FS_APPEND_FL};
  ioctl(file.get(), FS_IOC_SETFLAGS, &attributes);
}

// Unmounts the mount at `name`. The mount is made private first. Otherwise the unmount would
// propagate, and the mounts below it would also disappear from the place from which they were
// bind-mounted.
bool detach_mount(int folder, const char* name) {
  const Descriptor point(openat(folder, name, O_PATH | O_NOFOLLOW | O_CLOEXEC));
  const std::string path = path_of_open(point);
  return mount(nullptr, path.c_str(), nullptr, MS_REC | MS_PRIVATE, nullptr) == 0 &&
         umount2(path.c_str(), MNT_DETACH) == 0;
}

// The state of one pass over a tree that is being removed.
struct TreeRemoval {
  int error = 0;
  // True if a mount was detached, so that the files that it covered need another pass.
  bool uncovered = false;

  void remove(int folder, const char* name, int flags) {
    if (unlinkat(folder, name, flags) == 0) return;
    if (errno == EPERM) {
      if (folder != AT_FDCWD) clear_attributes(folder, ".");
      clear_attributes(folder, name);
      if (unlinkat(folder, name, flags) == 0) return;
    }
    const int reason = errno;
    if (reason == EBUSY && folder != AT_FDCWD && detach_mount(folder, name)) uncovered = true;
    if (error == 0 && reason != ENOENT) error = reason;
  }
};

}  // namespace

void visit_tree(const std::string& root, const TreeVisitor& visitor) {
  struct stat about {};
  if (lstat(root.c_str(), &about) != 0) return;
  visitor.found(AT_FDCWD, root.c_str(), about);
  if (!S_ISDIR(about.st_mode)) return;
  visit_below(root, visitor);
  visitor.left(AT_FDCWD, root.c_str());
}

int remove_tree(const std::string& root, const std::function<bool(const struct stat&)>& keeps) {
  TreeRemoval removal;
  const auto found = [&](int folder, const char* name, const struct stat& about) {
    if (!S_ISDIR(about.st_mode)) {
      if (!keeps || !keeps(about)) removal.remove(folder, name, 0);
    } else if ((about.st_mode & S_IRWXU) != S_IRWXU) {
      chmod(path_of_open(open_in_mount(folder, name, O_PATH | O_DIRECTORY)).c_str(), S_IRWXU);
    }
  };
  const auto left = [&](int folder, const char* name) {
    struct stat about {};
    if (keeps && fstatat(folder, name, &about, AT_SYMLINK_NOFOLLOW) == 0 && keeps(about)) return;
    removal.remove(folder, name, AT_REMOVEDIR);
  };
  constexpr int kStackedMountsMax = 16;
  for (int walk = 0; walk == 0 || (removal.uncovered && walk <= kStackedMountsMax); ++walk) {
    removal = {};
    visit_tree(root, {.found = found, .left = left, .mounted = left});
  }
  return removal.error;
}

void for_each_entry(const std::string& folder,
                    const std::function<void(const std::string&)>& visit) {
  const OpenFolder all(opendir(folder.c_str()), closedir);
  if (!all) return;
  while (const dirent* const entry = readdir(all.get())) {
    const std::string_view name = entry->d_name;
    if (name != "." && name != "..") visit(folder + "/" + entry->d_name);
  }
}

}  // namespace meseta
