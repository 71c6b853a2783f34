#include "backends/linux/containers/init/named_volumes.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>

#include "backends/linux/containers/init/file_user.hpp"
#include "backends/linux/containers/init/folder_copy.hpp"
#include "backends/linux/containers/init/image.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/folder_tree.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::init {

namespace {

std::string volume_folder(const std::string& data) { return data.substr(0, data.rfind('/')); }

// Opens the folder `target` in the image. Returns an invalid descriptor if the image has no such
// folder or `owner` cannot read it.
Descriptor open_in_image(const ContainerPlan& plan, const std::string& target, const Ids& owner,
                         int root) {
  if (plan.layers.empty() || !target.starts_with('/')) return Descriptor();
  const FileUser rights(owner.uid, owner.gid);
  return open_within(root, target, O_RDONLY | O_DIRECTORY, RESOLVE_IN_ROOT);
}

void fill_volume(const ContainerPlan& plan, const ContainerPlan::Mount& mount, const Ids& owner,
                 int root, const ErrorPipe& errors) {
  const std::string path = volume_folder(mount.source);
  const std::string what = "volume " + mount.target;
  const Descriptor locked(open(path.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  const int folder = locked.get();
  errors.check(folder >= 0 && flock(folder, LOCK_EX) == 0 && finish_copy(folder), what);
  remove_tree(path + "/draft");
  const Descriptor files = open_in_image(plan, mount.target, owner, root);
  const PlannedVolume* const with_subpath = subpath_at(plan, mount.target);
  const Descriptor mounted = with_subpath == nullptr
                                 ? Descriptor(openat(folder, "data", O_PATH | O_CLOEXEC))
                                 : open_subpath(*with_subpath);
  if (with_subpath != nullptr && mounted.get() < 0) errors.fail(subpath_error(*with_subpath));
  if (struct stat data{}; fstat(mounted.get(), &data) == 0) {
    const auto names = names_in(mounted.get(), ".", 1);
    const bool writes = owner.uid == 0 || owner.uid == data.st_uid;
    if (files.get() < 0 || !writes || !names || !names->empty()) return;
  }
  errors.check(mkdirat(folder, "draft", 0700) == 0, what);
  const Descriptor draft(openat(folder, "draft", O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  if (files.get() < 0) {
    const Ids user = user_of(plan, owner);
    errors.check(fchown(draft.get(), user.uid, user.gid) == 0 && fchmod(draft.get(), 0755) == 0,
                 what);
  } else if (!copy_folder(files.get(), draft.get(), owner)) {
    const std::string why = strerror(errno);
    remove_tree(path + "/draft");
    errors.fail(what + ": cannot copy the image's files: " + why);
  }
  errors.check(with_subpath == nullptr
                   ? renameat(folder, "draft", folder, "copy") == 0 && finish_copy(folder)
                   : move_draft(folder, mounted.get()),
               what);
  remove_tree(path + "/draft");
}

}  // namespace

std::string lock_named_volumes(const ContainerPlan& plan) {
  for (const std::string& data : plan.local_volumes) {
    const std::string path = volume_folder(data) + "/lock";
    const int lock = open(path.c_str(), O_RDONLY | O_CREAT | O_CLOEXEC, 0600);
    if (lock >= 0 && flock(lock, LOCK_SH | LOCK_NB) == 0) continue;
    return path + ": " + (errno == EWOULDBLOCK ? "locked by another process" : strerror(errno));
  }
  return {};
}

void prepare_named_volumes(const ContainerPlan& plan, const Ids& owner, int root,
                           const ErrorPipe& errors) {
  for (const ContainerPlan::Mount& mount : plan.mounts) {
    if (mount.kind != ContainerPlan::Mount::Kind::Provided) continue;
    const auto among = [&](const std::vector<std::string>& sources) {
      return std::find(sources.begin(), sources.end(), mount.source) != sources.end();
    };
    // A container that only reads a data folder must not fill it. The folder would then not be
    // empty, and would never get the files from the image of the container that writes it.
    const auto is_mounted = [&](const PlannedVolume& one) { return one.source() == mount.source; };
    const bool only_reads = mount.read_only && std::ranges::any_of(plan.volumes, is_mounted);
    if (among(plan.local_volumes) && !only_reads) fill_volume(plan, mount, owner, root, errors);
    if (mount.read_only || !among(plan.chowned_volumes)) continue;
    const Ids user = user_of(plan, owner);
    errors.check(user.uid == 0 || chown(mount.source.c_str(), user.uid, user.gid) == 0,
                 "volume " + mount.target + ": --docker-volume-chown");
  }
}

}  // namespace meseta::init
