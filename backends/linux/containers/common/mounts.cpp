#include "backends/linux/containers/common/mounts.hpp"

#include <sched.h>
#include <sys/stat.h>

#include <algorithm>
#include <string_view>
#include <utility>

#include "backends/linux/containers/common/sandbox.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using Volume = api::Container::Volume;

constexpr std::size_t kPathMax = 4096;
constexpr std::size_t kVolumesMax = 256;

bool is_absolute(std::string_view path) {
  return path.starts_with('/') && is_plain_path(path.substr(1));
}

// Returns true if the volume's target path is valid. The target may be relative to the sandbox,
// unless the volume itself comes from the sandbox.
bool has_valid_target(const Volume& volume) {
  return is_absolute(volume.target) ||
         (volume.from != Volume::From::Sandbox && is_plain_path(volume.target));
}

// Returns true if `path`, relative to an executor's sandbox, is in a folder that is reserved for
// the sandboxes of the group's tasks. See sandbox.hpp.
bool is_member_path(std::string_view path) {
  return path_contains(kMemberSandboxes, path) || path_contains(kMemberLinks, path);
}

ContainerPlan::Mount::Kind mount_kind(Volume::From from) {
  if (from == Volume::From::Host) return ContainerPlan::Mount::Kind::Host;
  if (from == Volume::From::Provided) return ContainerPlan::Mount::Kind::Provided;
  return from == Volume::From::Parent ? ContainerPlan::Mount::Kind::Parent
                                      : ContainerPlan::Mount::Kind::Sandbox;
}

bool has_own_root(const ContainerPlan& plan) {
  return !plan.layers.empty() || !plan.pull_command.empty();
}

// Returns true if the sandbox can be mounted again below a volume that covers it. The mount point
// is made in the volume, so the volume must be a writable folder of the sandbox itself.
bool can_remount_sandbox(const Volume& volume, const ContainerConfig& container) {
  return volume.from == Volume::From::Sandbox && !volume.read_only &&
         volume.target != tidy_path(container.sandbox);
}

Result<void> check_volume(const Volume& volume, const ContainerConfig& container,
                          const ContainerPlan& plan) {
  const std::string name = "volume " + volume.target + ": ";
  if (volume.from == Volume::From::Other || volume.from == Volume::From::Secret ||
      volume.from == Volume::From::Image) {
    return refuse(name + "expected a host_path or a sandbox_path");
  }
  if (volume.from == Volume::From::Parent && container.parent.empty()) {
    return refuse(name + "type PARENT is only for tasks in a task group");
  }
  if (volume.from == Volume::From::Parent && is_member_path(volume.path)) {
    return refuse(name + volume.path + " is reserved for the sandboxes of the group's tasks");
  }
  if (!has_valid_target(volume))
    return refuse(name + "expected an absolute path other than '/' that does not contain '..'");
  const bool host = volume.from == Volume::From::Host || volume.from == Volume::From::Provided;
  if (host ? volume.path != "/" && !is_absolute(volume.path) : !is_plain_path(volume.path)) {
    return refuse(name + "'" + volume.path + "': expected " +
                  (host ? "an absolute path" : "a path in the sandbox") + " without '..'");
  }
  if (!has_own_root(plan) && path_contains(volume.target, container.sandbox) &&
      !can_remount_sandbox(volume, container)) {
    return refuse(name + "it would hide the sandbox, " + container.sandbox);
  }
  return {};
}

// Returns the sort key of a mount. Outer volumes are mounted before the volumes inside them, and
// volumes whose target is in the sandbox are mounted last.
auto mount_sort_key(const ContainerPlan::Mount& mount) {
  return std::pair(!mount.target.starts_with('/'),
                   std::count(mount.target.begin(), mount.target.end(), '/'));
}

}  // namespace

std::string tidy_path(std::string_view path) {
  std::string tidy = path.starts_with('/') ? "/" : "";
  while (!path.empty()) {
    const std::string_view name = path.substr(0, path.find('/'));
    path.remove_prefix(std::min(name.size() + 1, path.size()));
    if (name.empty() || name == ".") continue;
    tidy.append(tidy.empty() || tidy == "/" ? "" : "/").append(name);
  }
  return tidy;
}

bool is_plain_path(std::string_view path) {
  if (path.empty() || path.ends_with('/') || path.size() > kPathMax ||
      path.find('\0') != std::string_view::npos) {
    return false;
  }
  while (!path.empty()) {
    const std::size_t end = std::min(path.find('/'), path.size());
    const std::string_view name = path.substr(0, end);
    if (name.empty() || name == "." || name == "..") return false;
    path.remove_prefix(std::min(end + 1, path.size()));
  }
  return true;
}

bool path_contains(std::string_view folder, std::string_view path) {
  return path.starts_with(folder) && (path.size() == folder.size() || path[folder.size()] == '/');
}

void mount_once(ContainerPlan::Mount mount, ContainerPlan& plan) {
  const bool there = std::any_of(plan.mounts.begin(), plan.mounts.end(),
                                 [&](const auto& other) { return other.target == mount.target; });
  if (!there) plan.mounts.push_back(std::move(mount));
}

bool is_missing_device(const api::Container& wants, const Volume& volume) {
  std::string path = tidy_path(volume.path);
  struct stat devices {};
  struct stat found {};
  if (wants.image.empty() || volume.from != Volume::From::Host || !path.starts_with("/dev/") ||
      stat("/dev", &devices) != 0 || stat(path.c_str(), &found) == 0)
    return false;
  // Check that the nearest existing parent folder is on the file system of /dev, because other file
  // systems, such as /dev/shm, are mounted below /dev.
  while (!path.empty() && stat(path.c_str(), &found) != 0) path.resize(path.rfind('/'));
  return found.st_dev == devices.st_dev;
}

Result<void> add_volumes(const ContainerConfig& container, ContainerPlan& plan) {
  const std::vector<Volume>& volumes = container.spec.volumes;
  if (volumes.size() > kVolumesMax) return refuse("expected at most 256 volumes");
  std::vector<ContainerPlan::Mount> mounts;
  for (Volume volume : volumes) {
    volume.path = tidy_path(volume.path);
    volume.target = tidy_path(volume.target);
    TRY(check_volume(volume, container, plan));
    if (is_missing_device(container.spec, volume)) continue;
    const auto same = [&](const auto& other) { return other.target == volume.target; };
    if (std::any_of(mounts.begin(), mounts.end(), same)) {
      return refuse("volume " + volume.target + ": two volumes have this container_path");
    }
    if (volume.from == Volume::From::Parent) plan.parent = container.parent;
    mounts.push_back({.kind = mount_kind(volume.from),
                      .read_only = volume.read_only,
                      .source = volume.path,
                      .target = volume.target});
    plan.namespaces |= CLONE_NEWNS;
    if (volume.propagation == Volume::Propagation::None) continue;
    mounts.back().propagates = true;
    // The file systems that the host mounts later can contain set-uid programs, so the task must
    // not gain privileges.
    if (container.owner && container.owner->uid != 0) plan.no_new_privileges = true;
  }
  for (const auto& [path, bytes] : container.spec.tmpfs) {
    if (!is_absolute(path) || container.spec.image.empty() || mounts.size() >= kVolumesMax)
      return refuse("tmpfs " + path +
                    ": expected an absolute path without '..', in a container that has an image "
                    "and at most 256 mounts");
    mounts.push_back({.kind = ContainerPlan::Mount::Kind::Memory, .target = path, .size = bytes});
  }
  // If a volume covers the path of the sandbox, such as a volume at /mnt in an image, the sandbox
  // is mounted again inside that volume. The volume must be writable, so that the mount point can
  // be created.
  const std::string sandbox = has_own_root(plan) ? plan.folder : tidy_path(container.sandbox);
  const auto hides = [&](const auto& mount) {
    return !mount.read_only && mount.target != sandbox && path_contains(mount.target, sandbox);
  };
  if (std::any_of(mounts.begin(), mounts.end(), hides)) {
    mounts.insert(mounts.begin(),
                  {.kind = ContainerPlan::Mount::Kind::Sandbox, .source = ".", .target = sandbox});
  }
  std::stable_sort(mounts.begin(), mounts.end(), [](const auto& a, const auto& b) {
    return mount_sort_key(a) < mount_sort_key(b);
  });
  plan.mounts.insert(plan.mounts.end(), mounts.begin(), mounts.end());
  return {};
}

}  // namespace meseta
