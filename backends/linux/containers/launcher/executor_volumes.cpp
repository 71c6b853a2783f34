#include "backends/linux/containers/launcher/executor_volumes.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstdlib>
#include <cstring>
#include <filesystem>
#include <system_error>
#include <thread>
#include <utility>

#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/containerizers/confinement.hpp"
#include "backends/linux/containers/containerizers/docker/container_processes.hpp"
#include "backends/linux/containers/containerizers/docker/keeper_protocol.hpp"
#include "backends/linux/containers/init/mount_calls.hpp"
#include "backends/linux/containers/init/persistent_volumes.hpp"
#include "backends/linux/containers/volumes/volume_places.hpp"
#include "backends/linux/io/os/fault_point.hpp"
#include "backends/linux/io/os/open_within.hpp"
#include "backends/linux/io/os/processes.hpp"
#include "backends/linux/io/os/read_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using VolumeState = PlannedVolume::State;

// Mounts `tree` at `path` in the mount namespace of the pidfd `process`. Call this function only on
// a thread that exits afterwards, because the thread stays in that namespace. The executor can make
// `path` lead anywhere, so `path` must resolve to `point`, the mount point as seen from the host.
// Returns an errno value, or 0.
int attach_in_container(int process, int tree, const std::string& path, const struct stat& point) {
  if (unshare(CLONE_FS) != 0 || setns(process, CLONE_NEWNS) != 0) return errno;
  const Descriptor target =
      open_within(AT_FDCWD, path, O_PATH | O_DIRECTORY | O_NOFOLLOW, RESOLVE_NO_MAGICLINKS);
  struct stat found {};
  if (target.get() < 0 || fstat(target.get(), &found) != 0) return errno;
  if (found.st_dev != point.st_dev || found.st_ino != point.st_ino) return EBUSY;
  return init::attach(tree, target.get()) == 0 ? 0 : errno;
}

}  // namespace

ExecutorVolumes::ExecutorVolumes(const TaskFolder& executor)
    : task_(executor),
      folder_(executor.path()),
      plan_(folder_.plan()),
      sandbox_(open(executor.sandbox().c_str(), O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC)) {}

Result<void> ExecutorVolumes::add_task_volumes(const TaskInfo& task) {
  if (std::count(plan_.modules.begin(), plan_.modules.end(), task_.containerizer()) > 0) {
    return refuse("a module cannot provide persistent volumes");
  }
  const api::Container wants =
      api::container_of({.command = false, .payload = task.executor->payload});
  for (const PersistentVolume& volume : persistent_volumes_of_task(task)) {
    auto place = place_of_volume(volume, task_.work());
    TRY(place);
    if (std::count(plan_.volumes.begin(), plan_.volumes.end(), *place) > 0) continue;
    TRY(check_hot_mountable(*place, wants));
    TRY(add(*place));
    if (wants.confined && !wants.image.empty()) TRY(hide_volume(*place, wants, std::nullopt));
  }
  return {};
}

Result<void> ExecutorVolumes::add(PlannedVolume volume) {
  volume.state = VolumeState::Early;
  const auto early = std::find(plan_.volumes.begin(), plan_.volumes.end(), volume);
  if (early != plan_.volumes.end()) {
    early->state = VolumeState::Given;
    return folder_.write_plan(plan_);
  }
  TRY(remove_if([&](const PlannedVolume& other) {
    return other.state == VolumeState::Early &&
           (other.folder == volume.folder || other.target == volume.target);
  }));
  for (const PlannedVolume& other : plan_.volumes) {
    if (!path_contains(volume.target, other.target)) continue;
    return refuse(volume.error("container_path: the executor already has volume '" + other.id +
                               "' at this path, in mode " + (other.read_only ? "RO" : "RW")));
  }
  struct stat owner {};
  if (fstat(sandbox_.get(), &owner) != 0)
    return refuse(volume.error("the executor has no sandbox"));
  const bool as_link = init::links_volumes(plan_);
  if (as_link) TRY(allow_link_to(volume, owner.st_uid));
  if (!as_link && geteuid() != 0) {
    return refuse(
        volume.error("only an agent that runs as root can add it to a running container"));
  }
  volume.state = VolumeState::Changing;
  plan_.volumes.push_back(volume);
  TRY(folder_.write_plan(plan_));
  fault_point("mount: noted");
  const std::string why = init::prepare_volume(
      plan_, volume, {.uid = owner.st_uid, .gid = owner.st_gid}, sandbox_.get());
  if (!why.empty()) return refuse(why);
  fault_point("mount: prepared");
  if (!as_link) TRY(mount_inside(volume));
  fault_point("mount: attached");
  plan_.volumes.back().state = VolumeState::Given;
  TRY(folder_.write_plan(plan_));
  fault_point("mount: done");
  return {};
}

Descriptor ExecutorVolumes::find_process() const {
  if (plan_.docker.socket.empty()) {
    if (!folder_.has_live_init()) return Descriptor();
    const std::string pid = std::to_string(folder_.pid().value_or(0));
    const std::string children =
        read_file("/proc/" + pid + "/task/" + pid + "/children").value_or("");
    return Descriptor(static_cast<int>(syscall(SYS_pidfd_open, std::atoi(children.c_str()), 0)));
  }
  const std::string id = read_file(plan_.docker.record + keeper_protocol::kIdFile).value_or("");
  if (const auto record = read_file(plan_.docker.record)) {
    return docker::open_process(std::atoi(record->c_str()), id);
  }
  // The executor has subscribed before meseta-docker has recorded the container's pid, so search
  // all processes.
  for (const auto& [pid, state] : read_processes()) {
    if (Descriptor process = docker::open_process(pid, id); process.get() >= 0) return process;
  }
  return Descriptor();
}

Result<void> ExecutorVolumes::mount_inside(const PlannedVolume& volume) const {
  const auto failed = [&](int error) {
    return refuse(
        volume.error(std::string("cannot mount it for the executor: ") + strerror(error)));
  };
  const Descriptor process = find_process();
  if (process.get() < 0) return failed(ESRCH);
  const Descriptor source(init::open_volume(volume));
  const Descriptor tree(init::copy_tree(
      source.get(), "", init::kNoSuidNoDev | (volume.read_only ? MOUNT_ATTR_RDONLY : 0)));
  struct stat point {};
  if (tree.get() < 0 ||
      fstatat(sandbox_.get(), volume.target.c_str(), &point, AT_SYMLINK_NOFOLLOW) != 0) {
    return failed(errno);
  }
  const std::string path =
      (plan_.folder.empty() ? task_.sandbox() : plan_.folder) + "/" + volume.target;
  int error = 0;
  std::thread([&] { error = attach_in_container(process.get(), tree.get(), path, point); }).join();
  if (error != 0) return failed(error);
  return {};
}

Result<void> ExecutorVolumes::keep_only(const std::vector<PersistentVolume>& kept) {
  return remove_if([&](const PlannedVolume& volume) {
    return std::none_of(kept.begin(), kept.end(), [&](const PersistentVolume& one) {
      return one.id == volume.id && one.role == volume.role;
    });
  });
}

// Removes the volumes for which `should_remove` returns true, and those whose last change was
// interrupted. A volume is unmounted by deleting its mount point on the host, which makes the
// kernel detach what other namespaces have mounted there.
Result<void> ExecutorVolumes::remove_if(
    const std::function<bool(const PlannedVolume&)>& should_remove) {
  for (auto volume = plan_.volumes.begin(); volume != plan_.volumes.end();) {
    const bool was_there = volume->state != VolumeState::Changing;
    if (was_there && !should_remove(*volume)) {
      ++volume;
      continue;
    }
    const char* const name = volume->target.c_str();
    if (volume->target.find('/') != std::string::npos)
      return refuse(volume->error("cannot detach it from the executor"));
    volume->state = VolumeState::Changing;
    TRY(folder_.write_plan(plan_));
    fault_point("unmount: noted");
    if (init::links_volumes(plan_)) {
      std::error_code error;
      if (std::filesystem::read_symlink(task_.sandbox() + "/" + name, error) == volume->folder) {
        unlinkat(sandbox_.get(), name, 0);
      }
    } else if (unlinkat(sandbox_.get(), name, AT_REMOVEDIR) != 0 && was_there && errno != ENOENT) {
      return refuse(
          volume->error(std::string("cannot detach it from the executor: ") + strerror(errno)));
    }
    fault_point("unmount: detached");
    volume = plan_.volumes.erase(volume);
    TRY(folder_.write_plan(plan_));
    fault_point("unmount: done");
  }
  return {};
}

}  // namespace meseta
