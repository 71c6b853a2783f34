#include "backends/linux/container/persistent_volume.hpp"

#include <algorithm>

namespace meseta {

std::string PersistentVolume::folder(const std::string& work) const {
  std::string disk = root.starts_with('/') ? root : work + (root.empty() ? "" : "/") + root;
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

}  // namespace meseta
