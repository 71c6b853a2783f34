#include "backends/linux/containers/common/persistent_volume.hpp"

#include <algorithm>

#include "api/volume_uses.hpp"

namespace meseta {

namespace {

// Returns the persistent volumes in `resources`, with the paths and modes that `info` asks for. A
// volume that `info` uses several times appears once for each use.
template <class Info>
std::vector<PersistentVolume> volumes_as_asked(const Resources& resources, const Info& info) {
  const std::vector<PersistentVolume> held = persistent_volumes_in(resources);
  if (held.empty()) return {};
  std::vector<PersistentVolume> asked;
  for (const api::VolumeUse& use : api::volume_uses(info)) {
    for (const PersistentVolume& volume : persistent_volumes_in(use.volume)) {
      asked.emplace_back(volume).read_only = use.read_only;
    }
  }
  std::vector<PersistentVolume> volumes;
  for (PersistentVolume volume : held) {
    const std::size_t before = volumes.size();
    for (const PersistentVolume& use : asked) {
      if (use.id != volume.id || use.role != volume.role) continue;
      volume.target = use.target;
      volume.read_only = use.read_only;
      volumes.push_back(volume);
    }
    if (volumes.size() == before) volumes.push_back(volume);
  }
  return volumes;
}

}  // namespace

std::string PersistentVolume::folder(const std::string& work) const {
  constexpr std::string_view kFirstAgent = "/agents/0";
  const std::string home =
      work.substr(0, work.size() - (work.ends_with(kFirstAgent) ? kFirstAgent.size() : 0));
  std::string disk = root.starts_with('/') ? root : home + (root.empty() ? "" : "/") + root;
  if (source == DiskSource::Mount) return disk;
  std::string name = role;
  std::replace(name.begin(), name.end(), '/', ' ');
  return disk + "/volumes/roles/" + name + "/" + id;
}

std::vector<PersistentVolume> persistent_volumes_in(const Resources& resources) {
  std::vector<PersistentVolume> volumes;
  resources.for_each([&](const Resource& entry) {
    if (!entry.persistent_volume()) return;
    volumes.push_back({.role = std::string(entry.role()),
                       .id = entry.disk->persistence_id.str(),
                       .source = entry.disk->source,
                       .root = entry.disk->root.str(),
                       .target = entry.disk->container_path.str(),
                       .bytes = (entry.scalar.milli + 999) / 1'000 << 20U,
                       .shared = entry.shared});
  });
  return volumes;
}

std::vector<PersistentVolume> persistent_volumes_of_task(const TaskInfo& task) {
  if (!task.resources) return {};
  return volumes_as_asked(*task.resources, task);
}

std::vector<PersistentVolume> persistent_volumes_of_container(const TaskInfo& process) {
  using Holder = PersistentVolume::Holder;
  if (!process.executor) return persistent_volumes_of_task(process);
  auto volumes = volumes_as_asked(process.executor->resources, *process.executor);
  if (process.command) {
    for (PersistentVolume& volume : volumes) volume.holder = Holder::Group;
    for (const PersistentVolume& own : persistent_volumes_of_task(process)) volumes.push_back(own);
    return volumes;
  }
  for (const PersistentVolume& volume : persistent_volumes_in(*process.resources)) {
    const auto same = [&](const auto& own) {
      return own.id == volume.id && own.role == volume.role;
    };
    if (std::none_of(volumes.begin(), volumes.end(), same))
      volumes.emplace_back(volume).holder = Holder::Task;
  }
  return volumes;
}

}  // namespace meseta
