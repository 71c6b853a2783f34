#include "backends/linux/init/file_system.hpp"

#include <fcntl.h>
#include <grp.h>
#include <linux/openat2.h>
#include <sched.h>
#include <sys/fsuid.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <string>
#include <vector>

namespace meseta::init {

namespace {

using Mount = ContainerPlan::Mount;

constexpr unsigned kHarmless = MOUNT_ATTR_NOSUID | MOUNT_ATTR_NODEV;
constexpr const char* kDevices[]{"null", "zero", "full", "random", "urandom", "tty"};

int open_beneath(int folder, const char* path, std::uint64_t flags, std::uint64_t resolve) {
  const open_how how{.flags = flags | O_CLOEXEC, .mode = 0, .resolve = resolve};
  return static_cast<int>(syscall(SYS_openat2, folder, path, &how, sizeof how));
}

// A file system that is not mounted yet. `options`: `name`, `value`, ...
int new_file_system(const char* type, const std::vector<std::string>& options,
                    unsigned attributes) {
  const int context = fsopen(type, FSOPEN_CLOEXEC);
  if (context < 0) return -1;
  for (std::size_t i = 0; i + 1 < options.size(); i += 2) {
    const int set =
        fsconfig(context, FSCONFIG_SET_STRING, options[i].c_str(), options[i + 1].c_str(), 0);
    if (set != 0) return -1;
  }
  if (fsconfig(context, FSCONFIG_CMD_CREATE, nullptr, nullptr, 0) != 0) return -1;
  return fsmount(context, FSMOUNT_CLOEXEC, attributes);
}

int attach(int tree, int target) {
  return move_mount(tree, "", target, "", MOVE_MOUNT_F_EMPTY_PATH | MOVE_MOUNT_T_EMPTY_PATH);
}

// While this object lives, files are opened and made with the rights of another user.
class FileUser {
 public:
  FileUser(uid_t uid, gid_t gid) {
    setfsgid(gid);
    setfsuid(uid);
  }
  FileUser(const FileUser&) = delete;
  FileUser& operator=(const FileUser&) = delete;
  ~FileUser() {
    const int reason = errno;
    setfsuid(geteuid());
    setfsgid(getegid());
    errno = reason;
  }
};

int open_as(const Ids& owner, const char* path) {
  const FileUser user(owner.uid, owner.gid);
  return open(path, O_PATH | O_CLOEXEC);
}

// Opens the path below `folder`. Makes it, and the folders that lead to it, if they are missing.
// Follows no link.
int make_beneath(int folder, const std::string& path, bool is_folder, mode_t mode) {
  folder = dup(folder);
  for (std::size_t begin = 0; begin < path.size() && folder >= 0;) {
    const std::size_t end = std::min(path.find('/', begin), path.size());
    const std::string name = path.substr(begin, end - begin);
    if (end < path.size() || is_folder) {
      mkdirat(folder, name.c_str(), mode);
    } else {
      close(openat(folder, name.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0644));
    }
    const int next =
        open_beneath(folder, name.c_str(), O_PATH, RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS);
    close(folder);
    folder = next;
    begin = end + 1;
  }
  return folder;
}

// Follows no link: the owner of the sandbox can put links there at any moment.
int open_in_sandbox(const Mount& mount) {
  constexpr std::uint64_t kThere = RESOLVE_BENEATH | RESOLVE_NO_SYMLINKS;
  const int found = open_beneath(AT_FDCWD, mount.source.c_str(), O_PATH, kThere);
  if (found >= 0 || errno != ENOENT) return found;
  struct stat like {};
  if (stat(mount.target.c_str(), &like) != 0 && fstatat(AT_FDCWD, ".", &like, 0) != 0) return -1;
  const std::string path = "./" + mount.source;
  const std::size_t slash = path.rfind('/');
  const int above = open_beneath(AT_FDCWD, path.substr(0, slash).c_str(), O_PATH, kThere);
  const std::string name = path.substr(slash + 1);
  if (above < 0 || mkdirat(above, name.c_str(), 0700) != 0) return -1;
  const int made = open_beneath(above, name.c_str(), O_RDONLY | O_DIRECTORY, kThere);
  close(above);
  const bool alike = made >= 0 && fchown(made, like.st_uid, like.st_gid) == 0 &&
                     fchmod(made, like.st_mode & 07777U) == 0;
  return alike ? made : -1;
}

int make_as(const Ids& owner, int folder, const std::string& path) {
  const FileUser user(owner.uid, owner.gid);
  return make_beneath(folder, path, true, 0777);
}

// Tasks of several users may share the first folder, so all can write there; other users cannot
// reach it. Folders below it belong to the user that makes them.
int open_in_parent(const std::string& parent, const std::string& path, const Ids& owner) {
  const int folder = open(parent.c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  struct stat like {};
  if (folder < 0 || fstat(folder, &like) != 0) return -1;
  const std::size_t slash = path.find('/');
  const mode_t mask = umask(0);
  int found = make_as({.uid = like.st_uid, .gid = like.st_gid, .groups = {}}, folder,
                      path.substr(0, slash));
  if (found >= 0 && slash != std::string::npos) {
    const int first = found;
    found = make_as(owner, first, path.substr(slash + 1));
    close(first);
  }
  umask(mask);
  close(folder);
  return found;
}

int open_source(const ContainerPlan& plan, const Mount& mount, const Ids& owner) {
  if (mount.kind == Mount::Kind::Sandbox) return open_in_sandbox(mount);
  if (mount.kind == Mount::Kind::Parent) return open_in_parent(plan.parent, mount.source, owner);
  if (mount.kind == Mount::Kind::Agent) return open(mount.source.c_str(), O_PATH | O_CLOEXEC);
  return open_as(owner, mount.source.c_str());
}

// A copy of the source as a mount of its own.
int copy_of(const ContainerPlan& plan, const Mount& mount, const Ids& owner) {
  const int source = open_source(plan, mount, owner);
  if (source < 0) return -1;
  const int tree =
      open_tree(source, "", OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_EMPTY_PATH | AT_RECURSIVE);
  close(source);
  mount_attr attributes{};
  attributes.attr_set = kHarmless | (mount.read_only ? MOUNT_ATTR_RDONLY : 0);
  attributes.propagation = MS_PRIVATE;
  const unsigned all = AT_EMPTY_PATH | AT_RECURSIVE;
  if (tree >= 0 && mount_setattr(tree, "", all, &attributes, sizeof attributes) != 0) return -1;
  return tree;
}

int tree_of(const ContainerPlan& plan, const Mount& mount, const Ids& owner) {
  switch (mount.kind) {
    case Mount::Kind::Host:
    case Mount::Kind::Sandbox:
    case Mount::Kind::Parent:
    case Mount::Kind::Agent:
      return copy_of(plan, mount, owner);
    case Mount::Kind::Proc:
      return new_file_system("proc", {}, kHarmless | MOUNT_ATTR_NOEXEC);
    case Mount::Kind::Sys:
      return new_file_system("sysfs", {}, kHarmless | MOUNT_ATTR_NOEXEC | MOUNT_ATTR_RDONLY);
    case Mount::Kind::Devices:
      return new_file_system("tmpfs", {"size", "64k", "mode", "755"},
                             kHarmless | MOUNT_ATTR_NOEXEC);
    case Mount::Kind::Memory:
      return mount.size == 0
                 ? new_file_system("tmpfs", {"mode", "1777"}, kHarmless)
                 : new_file_system("tmpfs", {"size", std::to_string(mount.size), "mode", "1777"},
                                   kHarmless);
  }
  return -1;
}

// Opens the folder or file `path` in `root`, made if missing. Links are resolved inside `root`.
int make_target(int root, const std::string& path, bool is_folder) {
  const int there = open_beneath(root, path.c_str(), O_PATH, RESOLVE_IN_ROOT);
  if (there >= 0 || errno != ENOENT) return there;
  return make_beneath(root, path.substr(1), is_folder, 0755);
}

bool is_folder(int file) {
  struct stat status {};
  return fstatat(file, "", &status, AT_EMPTY_PATH) == 0 && S_ISDIR(status.st_mode);
}

// The place where `tree` will be mounted. In a sandbox it is made with the rights of its owner.
int open_target(const ContainerPlan& plan, const Mount& mount, const Ids& owner, int root,
                int tree) {
  const bool own = !plan.layers.empty();
  if (mount.target.starts_with('/')) {
    return own ? make_target(root, mount.target, is_folder(tree))
               : open_beneath(root, mount.target.c_str(), O_PATH, RESOLVE_IN_ROOT);
  }
  const int sandbox = own ? open_beneath(root, plan.folder.c_str(), O_PATH, RESOLVE_IN_ROOT)
                          : open(".", O_PATH | O_CLOEXEC);
  const FileUser user(owner.uid, owner.gid);
  const int target = make_beneath(sandbox, mount.target, is_folder(tree), 0755);
  close(sandbox);
  return target;
}

// Mounts the host's devices: to make new ones takes a right that a container may not have.
void fill_devices(int folder, const ErrorPipe& errors) {
  for (const char* const name : kDevices) {
    const std::string host = std::string("/dev/") + name;
    const int tree = open_tree(AT_FDCWD, host.c_str(), OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC);
    const int target = make_target(folder, "/" + std::string(name), false);
    errors.check(tree >= 0 && target >= 0 && attach(tree, target) == 0, host);
    close(tree);
    close(target);
  }
  constexpr const char* kLinks[][2]{{"/proc/self/fd", "fd"},
                                    {"/proc/self/fd/0", "stdin"},
                                    {"/proc/self/fd/1", "stdout"},
                                    {"/proc/self/fd/2", "stderr"}};
  for (const auto& link : kLinks) symlinkat(link[0], folder, link[1]);
  const int terminals = new_file_system("devpts", {"ptmxmode", "0666", "mode", "0620"},
                                        MOUNT_ATTR_NOSUID | MOUNT_ATTR_NOEXEC);
  const int target = make_target(folder, "/pts", true);
  errors.check(terminals >= 0 && target >= 0 && attach(terminals, target) == 0, "/dev/pts");
  symlinkat("pts/ptmx", folder, "ptmx");
  close(terminals);
  close(target);
}

// Mounts the layers as one root, and returns it. The kernel takes at most 4095 bytes of options, so
// the layers get short names: links in the scratch folder. fsconfig(2) would take only 255.
int mount_layers(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors) {
  constexpr const char* kUpper = "upper";  // What the task writes.
  constexpr const char* kSpare = "spare";  // For the kernel.
  constexpr const char* kRoot = "merged";  // All layers together.
  const int before = open(".", O_PATH | O_CLOEXEC);
  const bool made = mkdir(plan.scratch.c_str(), 0755) == 0 && chdir(plan.scratch.c_str()) == 0;
  errors.check(before >= 0 && made, plan.scratch);
  for (const char* const folder : {kUpper, kSpare, kRoot}) {
    errors.check(mkdir(folder, 0755) == 0, folder);
  }
  std::string options = std::string("upperdir=") + kUpper + ",workdir=" + kSpare + ",lowerdir=";
  for (std::size_t i = 0; i < plan.layers.size(); ++i) {
    const std::string link = std::to_string(i);
    errors.check(symlink(plan.layers[i].c_str(), link.c_str()) == 0, plan.layers[i]);
    options.append(i == 0 ? "" : ":").append(link);
  }
  // Only for tasks of root may set-uid programs of the image work.
  const unsigned long flags = MS_NODEV | (owner.uid == 0 ? 0 : MS_NOSUID);
  errors.check(mount("overlay", kRoot, "overlay", flags, options.c_str()) == 0,
               "overlay of " + plan.layers.front());
  const int tree = open(kRoot, O_PATH | O_CLOEXEC);
  errors.check(tree >= 0, plan.scratch);
  errors.check(fchdir(before) == 0, "sandbox");
  close(before);
  return tree;  // Stays valid when something else is mounted at that path.
}

}  // namespace

void enter_file_system(const ContainerPlan& plan, const Ids& owner, const ErrorPipe& errors) {
  // The host does not see mounts of the container; the container sees later mounts of the host.
  errors.check(mount("", "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0, "mounts");
  // Drops the groups of root, which could open folders that the owner cannot.
  errors.check(owner.same || setgroups(owner.groups.size(), owner.groups.data()) == 0, "groups");
  const int root =
      plan.layers.empty() ? open("/", O_PATH | O_CLOEXEC) : mount_layers(plan, owner, errors);
  errors.check(root >= 0, "/");

  std::vector<int> trees;  // Opened before any is mounted: one may hide the source of another.
  for (const Mount& mount : plan.mounts) {
    trees.push_back(tree_of(plan, mount, owner));
    errors.check(trees.back() >= 0, mount.source.empty() ? mount.target : mount.source);
  }
  for (std::size_t i = 0; i < trees.size(); ++i) {
    const Mount& mount = plan.mounts[i];
    const int target = open_target(plan, mount, owner, root, trees[i]);
    errors.check(target >= 0 && attach(trees[i], target) == 0, mount.target);
    if (mount.kind == Mount::Kind::Devices) fill_devices(trees[i], errors);
    close(target);
    close(trees[i]);
  }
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
  errors.check(owner.same || setgroups(owner.groups.size(), owner.groups.data()) == 0, "groups");
  const FileUser user(owner.uid, owner.gid);
  for (std::size_t end = 0; end < folder.size();) {
    end = std::min(folder.find('/', end + 1), folder.size());
    mkdir(folder.substr(0, end).c_str(), 0755);
  }
  errors.check(chdir(folder.c_str()) == 0, folder);
}

}  // namespace meseta::init
