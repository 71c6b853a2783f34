#include "backends/linux/containers/isolators/disk_quota.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <set>

#include "backends/linux/io/os/folder_tree.hpp"

namespace meseta {

namespace {

// The unit of st_blocks in stat(2), regardless of the disk's block size.
constexpr std::uint64_t kBlock = 512;

std::uint64_t used_by(const ContainerPlan& plan) {
  std::set<std::string> folders{plan.disk_folder};
  if (!plan.scratch.empty()) folders.insert(plan.scratch);
  if (!plan.shared_sandbox.empty()) folders.insert(plan.shared_sandbox);
  for (const ContainerPlan::Mount& mount : plan.mounts) {
    // A shared folder counts for each task that mounts it. Only its top folder is added, so that
    // nested mounts are not counted twice.
    if (mount.kind != ContainerPlan::Mount::Kind::Parent) continue;
    folders.insert(plan.parent + "/" + mount.source.substr(0, mount.source.find('/')));
  }
  return disk_use({folders.begin(), folders.end()});
}

// Returns each persistent volume of `plan` once. The plan lists a volume once for each path where
// it is mounted.
std::vector<PlannedVolume> distinct_volumes(const ContainerPlan& plan) {
  std::vector<PlannedVolume> volumes;
  std::set<std::string> seen;
  for (const PlannedVolume& volume : plan.volumes) {
    if (seen.insert(volume.folder).second) volumes.push_back(volume);
  }
  return volumes;
}

std::string kilobytes(std::uint64_t bytes) { return std::to_string(bytes >> 10U) + "KB"; }

Limitation over_quota(std::uint64_t used, std::uint64_t quota, const std::string& of) {
  return {.reason = StatusReason::ContainerLimitationDisk,
          .message =
              "Disk usage (" + kilobytes(used) + ") exceeds quota (" + kilobytes(quota) + ")" + of};
}

}  // namespace

std::uint64_t disk_use(const std::vector<std::string>& folders) {
  std::uint64_t blocks = 0;
  // The inodes of the files with several hard links that have already been counted.
  std::set<ino_t> linked;
  const auto count = [&](int, const char*, const struct stat& about) {
    const bool again =
        !S_ISDIR(about.st_mode) && about.st_nlink > 1 && !linked.insert(about.st_ino).second;
    if (!again) blocks += static_cast<std::uint64_t>(about.st_blocks);
  };
  for (const std::string& folder : folders) visit_tree(folder, {.found = count});
  return blocks * kBlock;
}

Result<void> DiskQuota::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (container.disk_bytes == 0 && container.volume_mounts.empty() && !container.is_executor)
    return {};
  if (container.disk_bytes > 0) plan.disk_folder = container.sandbox;
  plan.disk_max = static_cast<std::uint64_t>(container.disk_bytes);
  if (interval_) plan.inspection_ms = static_cast<std::uint64_t>(*interval_ / milliseconds(1));
  return {};
}

std::optional<Limitation> DiskQuota::inspect(const ContainerPlan& plan) const {
  // inspect() can be called although the limit is not enforced, because a module may have requested
  // inspections.
  if (!interval_) return std::nullopt;
  for (const PlannedVolume& volume : distinct_volumes(plan)) {
    const auto writes = [&](const auto& place) {
      return place.folder == volume.folder && !place.read_only;
    };
    // A MOUNT disk is limited by its file system.
    if (volume.whole_disk || std::none_of(plan.volumes.begin(), plan.volumes.end(), writes))
      continue;
    const std::uint64_t used = disk_use({volume.folder});
    if (used > volume.bytes)
      return over_quota(used, volume.bytes, " of persistent volume '" + volume.id + "'");
  }
  if (plan.disk_folder.empty()) return std::nullopt;
  const std::uint64_t used = used_by(plan);
  if (used <= plan.disk_max) return std::nullopt;
  return over_quota(used, plan.disk_max, "");
}

void DiskQuota::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  for (const PlannedVolume& volume : distinct_volumes(plan)) {
    usage.volumes.push_back({volume, disk_use({volume.folder})});
  }
  if (plan.disk_folder.empty()) return;
  usage.disk_limit_bytes = plan.disk_max;
  usage.disk_used_bytes = used_by(plan);
}

}  // namespace meseta
