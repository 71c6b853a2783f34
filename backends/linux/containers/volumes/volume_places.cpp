#include "backends/linux/containers/volumes/volume_places.hpp"

#include <fcntl.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <mutex>
#include <system_error>
#include <utility>
#include <vector>

#include "backends/linux/containers/common/mounts.hpp"
#include "backends/linux/containers/volumes/data_folders.hpp"
#include "backends/linux/containers/volumes/guard_file.hpp"
#include "backends/linux/io/os/access_list.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

using VolumePlaces = std::vector<PlannedVolume>;
using WantedVolume = api::Container::Volume;

constexpr std::size_t kVolumePlacesMax = 256;

// Returns true if this agent can create mounts. Being root is not enough, because root in an
// unprivileged container cannot mount.
bool agent_can_mount() {
  constexpr unsigned kCopy = OPEN_TREE_CLONE | OPEN_TREE_CLOEXEC | AT_RECURSIVE;
  return geteuid() == 0 && Descriptor(open_tree(AT_FDCWD, "/proc", kCopy)).get() >= 0;
}

// Returns true if one path is equal to or inside the other. An empty path stands for the whole
// sandbox, and overlaps every path.
bool paths_overlap(const std::string& a, const std::string& b) {
  return a.empty() || b.empty() || path_contains(a, b) || path_contains(b, a);
}

Result<void> check_place_paths(const PlannedVolume& place) {
  if (!is_plain_path(place.target.substr(place.in_sandbox() ? 0 : 1))) {
    return refuse(
        place.error("container_path: expected a path such as 'data' that does not contain '..'"));
  }
  if (place.inner_path.empty() || is_plain_path(place.inner_path)) return {};
  return refuse(place.error("'" + place.inner_path +
                            "': expected a path in the volume that does not contain '..'"));
}

// Adds to `places` the paths at which `volumes` become visible through the mount `wanted`.
// Returns true if the source of `wanted` lies entirely within one of the volumes, so that the new
// place replaces `wanted`.
bool add_places_through(const WantedVolume& wanted, const VolumePlaces& volumes,
                        VolumePlaces& places) {
  const std::string source = tidy_path(wanted.path);
  for (PlannedVolume place : volumes) {
    if (!place.in_sandbox() || !paths_overlap(source, place.target)) continue;
    const bool is_inside = path_contains(place.target, source);
    if (is_inside)
      place.inner_path = source.substr(std::min(source.size(), place.target.size() + 1));
    place.target =
        tidy_path(wanted.target + (is_inside ? "" : "/" + place.target.substr(source.size())));
    place.read_only = place.read_only || wanted.read_only;
    if (std::find(places.begin(), places.end(), place) == places.end()) places.push_back(place);
    if (is_inside) return true;
  }
  return false;
}

Result<void> check_place_is_free(const PlannedVolume& place, const ContainerConfig& container) {
  for (const PlannedVolume& other : container.volume_mounts) {
    const bool collide = place.in_sandbox() ? paths_overlap(place.target, other.target)
                                            : place.target == other.target;
    if (collide)
      return refuse(
          place.error("container_path: it overlaps the container_path of '" + other.id + "'"));
  }
  for (const WantedVolume& other : container.spec.volumes) {
    if (tidy_path(other.target) != place.target) continue;
    return refuse(place.error("two volumes have this container_path"));
  }
  return {};
}

Result<void> add_volume_place(const PlannedVolume& place, ContainerConfig& container) {
  TRY(check_place_paths(place));
  TRY(check_place_is_free(place, container));
  if (container.volume_mounts.size() == kVolumePlacesMax)
    return refuse("expected at most 256 volumes");
  const bool in_docker = container.spec.type == api::Container::Type::Docker;
  // The Docker engine opens the path as root, and by then another task could have replaced the
  // inner folder with a symbolic link.
  if (in_docker && place.shared && !place.inner_path.empty() && !has_data_folders(place.id)) {
    return refuse(place.error("Docker mounts a shared volume only as a whole, not '" +
                              place.inner_path + "'"));
  }
  if (in_docker || !place.in_sandbox()) {
    container.spec.volumes.push_back({.from = WantedVolume::From::Provided,
                                      .path = place.source(),
                                      .target = place.target,
                                      .read_only = place.read_only});
  } else if (!agent_can_mount()) {
    TRY(allow_link_to(place, container.owner ? container.owner->uid : geteuid()));
  }
  container.volume_mounts.push_back(place);
  return {};
}

}  // namespace

Result<PlannedVolume> place_of_volume(const PersistentVolume& volume, const std::string& work) {
  std::error_code error;
  const std::string folder = volume.folder(work);
  PlannedVolume place{.role = volume.role,
                      .id = volume.id,
                      .folder = std::filesystem::canonical(folder, error),
                      .target = tidy_path(volume.target),
                      .disk_root = volume.root,
                      .bytes = static_cast<std::uint64_t>(volume.bytes),
                      .whole_disk = volume.source == DiskSource::Mount,
                      .read_only = volume.read_only,
                      .shared = volume.shared || volume.holder == PersistentVolume::Holder::Group};
  if (error) return refuse(place.error("its folder " + folder + ": " + error.message()));
  if (has_data_folders(volume.id))
    return refuse(place.error(
        "it is divided into data folders, so only a service or a job with data.of can use it"));
  if (place.whole_disk && volume.root.empty())
    return refuse(place.error("its MOUNT disk has no root"));
  TRY(check_volume_is_usable(work, volume));
  TRY(check_place_paths(place));
  return place;
}

Result<void> check_hot_mountable(const PlannedVolume& place, const api::Container& wants) {
  const auto uses_path = [&](const WantedVolume& other) {
    return paths_overlap(tidy_path(other.target), place.target) ||
           (other.from == WantedVolume::From::Sandbox &&
            paths_overlap(tidy_path(other.path), place.target));
  };
  const std::string otherwise = "; alternatively, add the volume to the executor's resources";
  if (place.target.find('/') != std::string::npos) {
    return refuse(place.error("container_path: expected a name without '/'" + otherwise));
  }
  if (std::none_of(wants.volumes.begin(), wants.volumes.end(), uses_path)) return {};
  return refuse(place.error(
      "container_path: expected a path that executor.container.volumes does not use" + otherwise));
}

Result<void> allow_link_to(const PlannedVolume& place, unsigned uid) {
  if (place.read_only) {
    return refuse(
        place.error("mode RO needs a mount, but this container gets the volume as a symbolic link; "
                    "a mount requires an agent that runs as root and a container that already has "
                    "a volume or an image when it starts"));
  }
  if (uid == geteuid() || place.whole_disk) return {};
  static std::mutex lists;
  const std::scoped_lock lock(lists);
  const std::filesystem::path role = std::filesystem::path(place.folder).parent_path();
  // The operator has moved the volume out of the usual layout, so its parent folders are left
  // unchanged.
  if (role.parent_path().filename() != "roles") return {};
  for (const auto& folder : {role, role.parent_path(), role.parent_path().parent_path()}) {
    struct stat about {};
    if (stat(folder.c_str(), &about) == 0 && (about.st_mode & S_IXOTH) == 0)
      allow_traversal(folder, uid);
  }
  return {};
}

Result<void> place_persistent_volumes(ContainerConfig& container) {
  using Holder = PersistentVolume::Holder;
  if (std::max(container.persistent.size(), container.spec.volumes.size()) > kVolumePlacesMax) {
    return refuse("expected at most 256 volumes");
  }
  VolumePlaces own;
  VolumePlaces of_group;
  VolumePlaces of_tasks;
  for (const PersistentVolume& volume : container.persistent) {
    if (has_data_folders(volume.id) && names_data_folders(container)) continue;
    auto place = place_of_volume(volume, container.work);
    // A problem with a task's volume must not fail the executor's launch. The task itself is
    // refused later.
    if (volume.holder == Holder::Task) {
      if (place && check_hot_mountable(*place, container.spec)) of_tasks.push_back(*place);
      continue;
    }
    TRY(place);
    (volume.holder == Holder::Group ? of_group : own).push_back(*std::move(place));
  }
  VolumePlaces places = own;
  std::erase_if(container.spec.volumes, [&](const WantedVolume& wanted) {
    if (wanted.from == WantedVolume::From::Sandbox) return add_places_through(wanted, own, places);
    return wanted.from == WantedVolume::From::Parent &&
           (add_places_through(wanted, of_group, places) ||
            add_places_through(wanted, own, places));
  });
  const auto folders = data_folders_of(container);
  TRY(folders);
  places.insert(places.end(), folders->begin(), folders->end());
  for (const PlannedVolume& place : places) TRY(add_volume_place(place, container));
  for (PlannedVolume& place : of_tasks) {
    place.state = PlannedVolume::State::Early;
    if (check_place_is_free(place, container)) TRY(add_volume_place(place, container));
  }
  return {};
}

void plan_persistent_volumes(const ContainerConfig& container, ContainerPlan& plan) {
  plan.volumes = container.volume_mounts;
  for (const PlannedVolume& place : plan.volumes) {
    if (has_data_folders(place.id)) plan.local_volumes.push_back(place.source());
  }
  if (!plan.docker.socket.empty() || !agent_can_mount()) return;
  plan.namespaces |= CLONE_NEWNS;
  for (const PlannedVolume& place : plan.volumes) {
    if (!place.in_sandbox()) continue;
    const auto is_inside = [&](const auto& mount) {
      return path_contains(place.target, mount.target);
    };
    plan.mounts.insert(std::find_if(plan.mounts.begin(), plan.mounts.end(), is_inside),
                       {.kind = ContainerPlan::Mount::Kind::Provided,
                        .read_only = place.read_only,
                        .source = place.source(),
                        .target = place.target});
  }
}

}  // namespace meseta
