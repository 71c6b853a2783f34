#include "backends/linux/containers/init/file_system.hpp"

#include <fcntl.h>
#include <grp.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <climits>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/containers/init/cgroup_view.hpp"
#include "backends/linux/containers/init/device_files.hpp"
#include "backends/linux/containers/init/file_user.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/mount_points.hpp"
#include "backends/linux/containers/init/named_volumes.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/containers/init/root_files.hpp"
#include "backends/linux/containers/init/system_folders.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/open_within.hpp"

namespace meseta::init {

namespace {

using Mount = ContainerPlan::Mount;

bool is_whole_sandbox(const Mount& mount) {
  return mount.kind == Mount::Kind::Sandbox && mount.source == ".";
}

// Opens `path` on the host with the permissions of `owner`. For a container with an image, a
// missing folder is created, as Docker does.
int open_on_host(const ContainerPlan& plan, const std::string& path, const Ids& owner) {
  const FileUser user(owner.uid, owner.gid);
  const int found = open(path.c_str(), O_PATH | O_CLOEXEC);
  return found >= 0 || errno != ENOENT || plan.layers.empty() ? found : make_folders(path);
}

// Returns the owner and mode for a new folder in the sandbox that will be mounted at
// `mount.target`. They are copied from the folder that the mount covers. With an image, a task that
// does not run as root becomes the owner, because the image may not know the task's user.
struct stat owner_and_mode_for(const ContainerPlan& plan, const Mount& mount, int root,
                               const struct stat& sandbox) {
  const Descriptor replaced = open_within(root, mount.target, O_PATH, RESOLVE_IN_ROOT);
  struct stat like = sandbox;
  const bool found = fstat(replaced.get(), &like) == 0;
  if (plan.layers.empty()) return like;
  if (!found) like.st_mode = 0755;
  if (sandbox.st_uid != 0) {
    like.st_uid = sandbox.st_uid;
    like.st_gid = sandbox.st_gid;
  }
  return like;
}

int make_folder_as(const Ids& owner, int folder, const std::string& path) {
  const FileUser user(owner.uid, owner.gid);
  return make_beneath(folder, path, true, 0777);
}

// Opens the source of a mount in the sandbox, and creates it if it is missing. Symbolic links are
// not followed, because the sandbox's owner can create them at any moment.
int open_in_sandbox(const ContainerPlan& plan, const Mount& mount, int root) {
  const int found = open_within(AT_FDCWD, mount.source, O_PATH, kBelowWithoutLinks).release();
  if (found >= 0 || errno != ENOENT) return found;
  struct stat sandbox {};
  if (stat(".", &sandbox) != 0) return -1;
  const struct stat like = owner_and_mode_for(plan, mount, root, sandbox);
  const std::string path = "./" + mount.source;
  const std::size_t slash = path.rfind('/');
  const int above = make_folder_as({.uid = sandbox.st_uid, .gid = sandbox.st_gid, .groups = {}},
                                   AT_FDCWD, path.substr(0, slash));
  const std::string name = path.substr(slash + 1);
  if (above < 0) return -1;
  // Another task that shares the sandbox may have created the folder first.
  if (mkdirat(above, name.c_str(), 0700) != 0) {
    return errno == EEXIST
               ? open_within(Descriptor(above).get(), name, O_PATH, kBelowWithoutLinks).release()
               : -1;
  }
  const int created =
      open_within(above, name, O_RDONLY | O_DIRECTORY, kBelowWithoutLinks).release();
  close(above);
  const bool alike = created >= 0 && fchown(created, like.st_uid, like.st_gid) == 0 &&
                     fchmod(created, like.st_mode & 07777U) == 0;
  return alike ? created : -1;
}

// Opens `path` in the executor's sandbox `parent`, and creates missing folders. Tasks of different
// users may share the first folder of `path`, so it is writable for everyone. Unrelated users
// cannot reach it. The folders below it belong to the user who creates them.
int open_in_parent(const std::string& parent, const std::string& path, const Ids& owner) {
  const int folder = open(parent.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  struct stat like {};
  if (folder < 0 || fstat(folder, &like) != 0) return -1;
  const std::size_t slash = path.find('/');
  const mode_t mask = umask(0);
  int found = make_folder_as({.uid = like.st_uid, .gid = like.st_gid, .groups = {}}, folder,
                             path.substr(0, slash));
  if (found >= 0 && slash != std::string::npos) {
    const int first = found;
    found = make_folder_as(owner, first, path.substr(slash + 1));
    close(first);
  }
  umask(mask);
  close(folder);
  return found;
}

int open_source(const ContainerPlan& plan, const Mount& mount, const Ids& owner, int root) {
  if (mount.kind == Mount::Kind::Sandbox) return open_in_sandbox(plan, mount, root);
  if (mount.kind == Mount::Kind::Parent) return open_in_parent(plan.parent, mount.source, owner);
  if (const PlannedVolume* const volume = subpath_at(plan, mount.target);
      volume != nullptr && mount.kind == Mount::Kind::Provided)
    return open_subpath(*volume).release();
  for (const PlannedVolume& volume : plan.volumes) {
    if (mount.kind == Mount::Kind::Provided && mount.source == volume.source())
      return open_volume(volume);
  }
  if (mount.kind == Mount::Kind::Agent || mount.kind == Mount::Kind::Provided) {
    return open(mount.source.c_str(), O_PATH | O_CLOEXEC);
  }
  return open_on_host(plan, mount.source, owner);
}

// Returns true if device files must work in the mount. This is the case only if its source is a
// device of the host or is in the host's /dev.
bool has_devices(const Mount& mount, int source) {
  if (mount.kind != Mount::Kind::Host && mount.kind != Mount::Kind::Agent) return false;
  struct stat about {};
  fstat(source, &about);
  return S_ISCHR(about.st_mode) || S_ISBLK(about.st_mode) ||
         (mount.source + "/").starts_with("/dev/");
}

// Returns a detached bind mount of the mount's source, or -1 on failure.
int bind_mount_of(const ContainerPlan& plan, const Mount& mount, const Ids& owner, int root) {
  const Descriptor source(open_source(plan, mount, owner, root));
  if (source.get() < 0) return -1;
  const unsigned attributes = has_devices(mount, source.get()) ? MOUNT_ATTR_NOSUID : kNoSuidNoDev;
  return copy_tree(source.get(), "", attributes | (mount.read_only ? MOUNT_ATTR_RDONLY : 0),
                   mount.propagates);
}

int detached_mount_of(const ContainerPlan& plan, const Mount& mount, const Ids& owner, int root) {
  switch (mount.kind) {
    case Mount::Kind::Host:
    case Mount::Kind::Sandbox:
    case Mount::Kind::Parent:
    case Mount::Kind::Agent:
    case Mount::Kind::Provided:
      return bind_mount_of(plan, mount, owner, root);
    case Mount::Kind::Proc:
      return new_file_system("proc", {}, kNoSuidDevExec);
    case Mount::Kind::Sys:
      return new_file_system("sysfs", {}, kNoSuidDevExec | MOUNT_ATTR_RDONLY);
    case Mount::Kind::Devices:
      return new_file_system("tmpfs", {"size", "64m", "mode", "755"}, kNoSuidDevExec);
    case Mount::Kind::Memory:
      if (mount.read_only) return new_file_system("tmpfs", {}, kNoSuidNoDev | MOUNT_ATTR_RDONLY);
      return mount.size == 0
                 ? new_file_system("tmpfs", {"mode", "1777"}, kNoSuidNoDev)
                 : new_file_system("tmpfs", {"size", std::to_string(mount.size), "mode", "1777"},
                                   kNoSuidNoDev);
  }
  return -1;
}

// Opens the mount point of `mount`. A missing mount point in the sandbox or in a volume is created
// with the permissions of `owner`, without following symbolic links. Anywhere else on the host, the
// mount point must already exist.
int open_target(const ContainerPlan& plan, const Mount& mount, const Ids& owner, int root,
                bool is_folder) {
  const auto find = [&](const std::string& path) {
    return open_within(root, path, O_PATH, RESOLVE_IN_ROOT).release();
  };
  const auto make = [&](const Descriptor& folder, const std::string& path) {
    const FileUser user(owner.uid, owner.gid);
    return make_beneath(folder.get(), path, is_folder, 0755);
  };
  if (!mount.target.starts_with('/')) {
    return make(Descriptor(plan.layers.empty() ? open(".", O_PATH | O_CLOEXEC) : find(plan.folder)),
                mount.target);
  }
  const int found = find(mount.target);
  if (found >= 0 || errno != ENOENT) return found;
  for (const Mount& outer : plan.mounts) {
    if (!mount.target.starts_with(outer.target + "/")) continue;
    const Descriptor folder(find(outer.target));
    // The outer mount's path may be missing, because a later mount can have covered it.
    if (folder.get() >= 0) return make(folder, mount.target.substr(outer.target.size() + 1));
  }
  return -1;
}

// If `volume` is mounted over a parent folder of the sandbox, creates the sandbox's mount point
// inside the volume. The volume has the mode of the folder that it covers, so the task's user may
// be unable to do this, and root then does it. That is safe, because `tree` is a folder of the
// sandbox and no symbolic link below it is followed.
void make_sandbox_mount_point(const ContainerPlan& plan, const Mount& volume, int tree,
                              const Ids& owner) {
  if (volume.kind != Mount::Kind::Sandbox) return;
  for (const Mount& sandbox : plan.mounts) {
    if (!is_whole_sandbox(sandbox) || !sandbox.target.starts_with(volume.target + "/")) continue;
    const std::string path = sandbox.target.substr(volume.target.size() + 1);
    const auto make = [&](uid_t uid, gid_t gid) {
      const FileUser user(uid, gid);
      return Descriptor(make_beneath(tree, path, true, 0755));
    };
    if (make(owner.uid, owner.gid).get() >= 0) continue;
    const mode_t mask = umask(0);  // The user must be able to pass through these folders.
    // A failure is ignored here, because mounting the sandbox then reports the error.
    make(geteuid(), getegid());
    umask(mask);
  }
}

// Finishes setting up /dev, /proc or /sys after it has been mounted in the root of an image.
void finish_system_mount(const ContainerPlan& plan, Mount::Kind kind, int tree, OwnRoot& root,
                         const ErrorPipe& errors) {
  if (kind == Mount::Kind::Devices) {
    fill_devices(tree, errors);
    root.add_own(tree);
  } else if (kind == Mount::Kind::Proc) {
    protect_proc(tree, errors);
  } else if (kind == Mount::Kind::Sys) {
    protect_sys(tree, errors);
    mount_cgroups(plan, tree, errors);
  }
}

// If the sandbox is mounted again at its own path, moves the working folder to the new mount. The
// old working folder would give access to what the new mount hides, and would lack the later
// mounts.
void follow_sandbox(const Mount& mount, const ErrorPipe& errors) {
  if (is_whole_sandbox(mount)) return errors.check(chdir(mount.target.c_str()) == 0, "sandbox");
  if (mount.kind != Mount::Kind::Provided || mount.source != mount.target) return;
  std::array<char, PATH_MAX> here{};
  errors.check(getcwd(here.data(), here.size()) != nullptr && chdir(here.data()) == 0, "sandbox");
}

void mount_all(const ContainerPlan& plan, const Ids& owner, int root, const ErrorPipe& errors) {
  const bool image = !plan.layers.empty();
  OwnRoot own(root, owner);
  if (image) write_root_files(plan, own, errors);
  // Open all sources before mounting any, because one mount may hide the source of another.
  std::vector<std::pair<const Mount*, Descriptor>> trees;
  for (const Mount& mount : plan.mounts) {
    if (is_copied(plan, mount)) continue;
    const int tree = detached_mount_of(plan, mount, owner, root);
    errors.check(tree >= 0, mount.source.empty() ? mount.target : mount.source);
    if (!image) make_sandbox_mount_point(plan, mount, tree, owner);
    trees.emplace_back(&mount, tree);
  }
  for (const auto& [mount, tree] : trees) {
    const bool folder = is_folder(tree.get());
    const Descriptor target(image && mount->target.starts_with('/')
                                ? own.make(mount->target, folder)
                                : open_target(plan, *mount, owner, root, folder));
    errors.check(target.get() >= 0, mount->target);
    if (folder != is_folder(target.get())) {
      errors.fail(mount->target + (folder ? ": a folder cannot replace a file"
                                          : ": a file cannot replace a folder"));
    }
    errors.check(attach(tree.get(), target.get()) == 0, mount->target);
    if (!image) follow_sandbox(*mount, errors);
    if (image) finish_system_mount(plan, mount->kind, tree.get(), own, errors);
    if (image && mount->kind == Mount::Kind::Sys) add_device_files(plan, owner, root, own, errors);
  }
}

// Mounts the image's layers as one overlay, and returns a descriptor of its root. mount(2) accepts
// at most 4095 bytes of options, so the layers are named by short symbolic links in the scratch
// folder. fsconfig(2) is not used, because it accepts only 255 bytes.
int mount_layers(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors) {
  constexpr const char* kUpper = "upper";  // Holds the files that the task writes.
  constexpr const char* kSpare = "spare";  // The work folder that overlayfs requires.
  constexpr const char* kRoot = "merged";  // The mount point, which shows all layers together.
  const int before = open(".", O_PATH | O_CLOEXEC);
  // The scratch folder is closed to the host's users, because it holds the task's files and the
  // image's setuid programs.
  const bool created = mkdir(plan.scratch.c_str(), 0700) == 0 && chdir(plan.scratch.c_str()) == 0;
  errors.check(before >= 0 && created, plan.scratch);
  for (const char* const folder : {kUpper, kSpare, kRoot}) {
    errors.check(mkdir(folder, 0755) == 0, folder);
  }
  std::string options = std::string("upperdir=") + kUpper + ",workdir=" + kSpare + ",lowerdir=";
  for (std::size_t i = 0; i < plan.layers.size(); ++i) {
    const std::string link = std::to_string(i);
    errors.check(symlink(plan.layers[i].c_str(), link.c_str()) == 0, plan.layers[i]);
    options.append(i == 0 ? "" : ":").append(link);
  }
  // The image's setuid programs take effect only if the task was launched as root.
  const unsigned long flags = MS_NODEV | (owner.uid == 0 ? 0 : MS_NOSUID);
  errors.check(mount("overlay", kRoot, "overlay", flags, options.c_str()) == 0,
               "overlay of " + plan.layers.front());
  const int tree = open(kRoot, O_PATH | O_CLOEXEC);
  errors.check(tree >= 0, plan.scratch);
  errors.check(fchdir(before) == 0, "sandbox");
  close(before);
  // The descriptor stays valid even if something else is later mounted at the same path.
  return tree;
}

}  // namespace

void enter_file_system(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors) {
  // The host does not see mounts of the container; the container sees later mounts of the host.
  errors.check(mount("", "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0, "mounts");
  // Drop root's supplementary groups, because they could give access to folders that `owner` cannot
  // open.
  errors.check(owner.is_current || setgroups(owner.groups.size(), owner.groups.data()) == 0,
               "groups");
  const int root =
      plan.layers.empty() ? open("/", O_PATH | O_CLOEXEC) : mount_layers(plan, owner, errors);
  errors.check(root >= 0, "/");
  prepare_named_volumes(plan, owner, root, errors);
  mount_all(plan, owner, root, errors);
  if (plan.layers.empty()) return;
  // The old root is mounted over the new one for a moment, and then unmounted.
  errors.check(fchdir(root) == 0 && syscall(SYS_pivot_root, ".", ".") == 0 &&
                   umount2(".", MNT_DETACH) == 0 && chdir("/") == 0,
               "root");
}

void enter_working_folder(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors) {
  const std::string& folder = plan.image.folder;
  if (folder.empty()) {
    if (!plan.folder.empty()) errors.check(chdir(plan.folder.c_str()) == 0, plan.folder);
    return;
  }
  errors.check(owner.is_current || setgroups(owner.groups.size(), owner.groups.data()) == 0,
               "groups");
  const FileUser user(owner.uid, owner.gid);
  const Descriptor found(make_folders(folder));
  errors.check(found.get() >= 0 && fchdir(found.get()) == 0, folder);
}

void protect_root(const ContainerPlan& plan, const ErrorPipe& errors) {
  if (!plan.read_only_root || plan.layers.empty()) return;
  for (const std::string& path : plan.image.volumes) {
    const Descriptor folder = open_within(AT_FDCWD, path, O_PATH, RESOLVE_NO_MAGICLINKS);
    const Descriptor tree(copy_tree(folder.get(), "", 0, false));
    errors.check(tree.get() >= 0 && attach(tree.get(), folder.get()) == 0, path);
  }
  mount_attr change{.attr_set = MOUNT_ATTR_RDONLY};
  errors.check(mount_setattr(AT_FDCWD, "/", 0, &change, sizeof change) == 0, "read-only root");
}

}  // namespace meseta::init
