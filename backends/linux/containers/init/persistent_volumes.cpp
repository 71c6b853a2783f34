#include "backends/linux/containers/init/persistent_volumes.hpp"

#include <dirent.h>
#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "backends/linux/containers/init/file_user.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/mount_points.hpp"
#include "backends/linux/containers/init/volume_owner.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::init {

namespace {

// Creates a volume's mount point or link in a sandbox that several tasks share. Another task may
// already have created it. An existing folder is reused, because removing it would unmount that
// task's volume.
bool make_shared_entry(const ContainerPlan& plan, const std::string& source, bool of_folder,
                       int above, const std::string& name) {
  if (links_volumes(plan)) {
    if (symlinkat(source.c_str(), above, name.c_str()) == 0) return true;
    if (errno != EEXIST) return false;
    std::string text(source.size() + 1, '\0');
    const ssize_t size = readlinkat(above, name.c_str(), text.data(), text.size());
    errno = ENOTEMPTY;
    return size == std::ssize(source) && text.starts_with(source);
  }
  const Descriptor entry(make_beneath(above, name, of_folder, 0755));
  if (entry.get() < 0) return false;
  DIR* const folder = fdopendir(openat(entry.get(), ".", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (folder == nullptr) return !of_folder;
  int names = 0;  // The count includes `.` and `..`.
  while (names <= 2 && readdir(folder) != nullptr) ++names;
  closedir(folder);
  errno = ENOTEMPTY;
  return names <= 2;
}

// Creates the volume's mount point or link in the sandbox. Fails if the path holds anything but an
// empty folder, because the volume would hide it.
bool make_volume_entry(const ContainerPlan& plan, const PlannedVolume& volume, bool of_folder,
                       int sandbox) {
  struct stat about {};
  if (fstatat(sandbox, "", &about, AT_EMPTY_PATH) != 0) return false;
  const FileUser owner(about.st_uid, about.st_gid);
  const std::string path = "./" + volume.target;
  const std::string name = path.substr(path.rfind('/') + 1);
  const Descriptor above(make_beneath(sandbox, path.substr(0, path.rfind('/')), true, 0755));
  if (above.get() >= 0 && !plan.shared_sandbox.empty())
    return make_shared_entry(plan, volume.source(), of_folder, above.get(), name);
  if (above.get() < 0 ||
      (unlinkat(above.get(), name.c_str(), AT_REMOVEDIR) != 0 && errno != ENOENT)) {
    return false;
  }
  if (links_volumes(plan))
    return symlinkat(volume.source().c_str(), above.get(), name.c_str()) == 0;
  return Descriptor(make_beneath(above.get(), name, of_folder, 0755)).get() >= 0;
}

// Prepares the subpath of `volume`, and returns an error message or an empty string. Only a
// container that writes creates the folder. If a reader created it, the volume would not be empty,
// and would never get the files from the writer's image.
std::string prepare_subpath(const PlannedVolume& volume, const Ids& user, int source) {
  if (!volume.read_only) Descriptor(make_beneath(source, volume.subpath, true, 0755));
  const Descriptor folder = open_subpath(volume);
  struct stat about {};
  if (folder.get() < 0 || fstat(folder.get(), &about) != 0) return subpath_error(volume);
  const bool is_closed = (about.st_mode & S_IXOTH) == 0;
  return is_closed || grant_volume_access(user, volume, folder.get()) ? "" : subpath_error(volume);
}

}  // namespace

bool links_volumes(const ContainerPlan& plan) {
  return plan.docker.socket.empty() && (plan.namespaces & CLONE_NEWNS) == 0;
}

bool is_data_folder(const ContainerPlan& plan, const PlannedVolume& volume) {
  return std::ranges::count(plan.local_volumes, volume.source()) > 0;
}

int open_volume(const PlannedVolume& volume) {
  return open_within(AT_FDCWD, volume.source(), O_PATH, RESOLVE_NO_SYMLINKS).release();
}

Descriptor open_subpath(const PlannedVolume& volume) {
  const Descriptor whole(open_volume(volume));
  if (whole.get() < 0) return Descriptor();
  return open_within(whole.get(), volume.subpath, O_RDONLY | O_DIRECTORY,
                     RESOLVE_BENEATH | RESOLVE_NO_MAGICLINKS | RESOLVE_NO_XDEV);
}

std::string subpath_error(const PlannedVolume& volume) {
  const std::string why =
      errno == EXDEV ? "a symbolic link points outside the volume" : strerror(errno);
  return "the subpath " + volume.subpath + " at " + volume.target + ": " + why;
}

const PlannedVolume* subpath_at(const ContainerPlan& plan, const std::string& target) {
  const auto found = std::ranges::find(plan.volumes, target, &PlannedVolume::target);
  return found == plan.volumes.end() || found->subpath.empty() ? nullptr : &*found;
}

std::string prepare_volume(const ContainerPlan& plan, const PlannedVolume& volume, const Ids& user,
                           int sandbox) {
  const auto failed = [&](const std::string& what) {
    return volume.error(what + ": " +
                        (errno == ELOOP ? "symbolic links are not allowed" : strerror(errno)));
  };
  const std::string closed = "cannot grant access to user " + std::to_string(user.uid);
  const Descriptor whole =
      open_within(AT_FDCWD, volume.folder, O_PATH | O_DIRECTORY, RESOLVE_NO_SYMLINKS);
  if (whole.get() < 0) return failed(volume.folder);
  if (!is_data_folder(plan, volume) && !grant_volume_access(user, volume, whole.get()))
    return failed(closed);
  Descriptor source(open_volume(volume));
  if (source.get() < 0 && errno == ENOENT && !volume.read_only) {
    const FileUser rights(user.uid, user.gid);
    source = Descriptor(make_beneath(whole.get(), volume.inner_path, true, 0755));
  }
  if (source.get() < 0) return failed(volume.inner_path);
  if (!volume.subpath.empty()) return prepare_subpath(volume, user, source.get());
  const bool of_folder = is_folder(source.get());
  // Give the user access to the inner folder only if everyone may already enter it. A folder that
  // another user has made private keeps its permissions.
  struct stat part {};
  if (!volume.inner_path.empty() && of_folder && fstat(source.get(), &part) == 0 &&
      (part.st_mode & S_IXOTH) != 0 && !grant_volume_access(user, volume, source.get())) {
    return failed(closed);
  }
  if (!volume.in_sandbox() || make_volume_entry(plan, volume, of_folder, sandbox)) return {};
  if (errno != ENOTEMPTY && errno != ENOTDIR) return failed("container_path");
  return volume.error(
      "container_path: the sandbox already has files at this path, for example from command.uris; "
      "expected an unused path");
}

}  // namespace meseta::init
