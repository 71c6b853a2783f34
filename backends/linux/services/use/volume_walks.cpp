#include "backends/linux/services/use/volume_walks.hpp"

#include <unistd.h>

#include <algorithm>
#include <memory>

#include "backends/linux/containers/common/persistent_volume.hpp"
#include "backends/linux/containers/isolators/disk_quota.hpp"
#include "services/offer_share.hpp"

namespace meseta {

namespace {

// The pause between two walks of a volume equals the volume's age, clamped to these two bounds. A
// new volume is walked more often, because it is often filled soon after its creation.
constexpr Duration kFirstWalkPause = seconds(2);
constexpr Duration kUsualWalkPause = minutes(1);
// The pause between two walks of a volume is at least the duration of the last walk, multiplied by
// this factor and by the number of volumes. This keeps all walks together to 1 % of the time.
constexpr std::int64_t kPausePerWalk = 100;

}  // namespace

void VolumeWalks::update(const Resources& total) {
  const Time now = reactor_.clock().now();
  Resources marked;
  total.for_each([&](const Resource& one) {
    if (one.persistent_volume() && !services::volume_mark(one).empty()) marked.add(one);
  });
  const std::map<std::string, Volume> before = std::exchange(volumes_, {});
  for (const PersistentVolume& volume : persistent_volumes_in(marked)) {
    const std::string folder = volume.folder(work_);
    const auto old = before.find(folder);
    const bool is_kept = old != before.end() && old->second.id == volume.id;
    volumes_[folder] = is_kept ? old->second : Volume{volume.id, now, now};
  }
  changed_ = changed_ || volumes_.size() < before.size();
  const auto next =
      std::ranges::min_element(volumes_, {}, [](const auto& one) { return one.second.due; });
  if (!walking_ && next != volumes_.end() && next->second.due <= now) walk(next->first);
}

void VolumeWalks::walk(const std::string& folder) {
  struct Walked {
    UseFigures::Number used;
    Duration took;
  };
  const auto outcome = std::make_shared<Walked>();
  walking_ = true;
  reactor_.run_in_background(
      Reactor::BackgroundQueue::DiskUsage,
      [outcome, path = folder + "/.", &clock = reactor_.clock()] {
        const Time begun = clock.now();
        if (::access(path.c_str(), R_OK) == 0) outcome->used = disk_use({path});
        outcome->took = clock.now() - begun;
      },
      [this, outcome, folder] {
        walking_ = false;
        const auto found = volumes_.find(folder);
        if (found == volumes_.end()) return;
        Volume& volume = found->second;
        const Time now = reactor_.clock().now();
        const Duration earned = outcome->took * (kPausePerWalk * std::ssize(volumes_));
        volume.due = now + std::max(earned, std::clamp(now - volume.found, kFirstWalkPause,
                                                       kUsualWalkPause));
        if (std::exchange(volume.used, outcome->used) != outcome->used) changed_ = true;
      });
}

std::vector<VolumeUse> VolumeWalks::known() const {
  std::vector<VolumeUse> all;
  for (const auto& [folder, volume] : volumes_) {
    if (volume.used) all.push_back({volume.id, *volume.used});
  }
  return all;
}

}  // namespace meseta
