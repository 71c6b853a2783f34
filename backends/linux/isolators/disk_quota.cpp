#include "backends/linux/isolators/disk_quota.hpp"

#include <sys/stat.h>

#include <set>

#include "backends/linux/os/folder_tree.hpp"

namespace meseta {

namespace {

constexpr std::uint64_t kBlock = 512;  // The unit of stat(2), whatever the blocks of the disk are.

std::uint64_t used_by(const ContainerPlan& plan) {
  std::set<std::string> folders{plan.disk_folder};
  if (!plan.scratch.empty()) folders.insert(plan.scratch);
  for (const ContainerPlan::Mount& mount : plan.mounts) {
    // Counts for each task that shares it, but once: such a folder may be inside another.
    if (mount.kind != ContainerPlan::Mount::Kind::Parent) continue;
    folders.insert(plan.parent + "/" + mount.source.substr(0, mount.source.find('/')));
  }
  return disk_use({folders.begin(), folders.end()});
}

std::string kilobytes(std::uint64_t bytes) { return std::to_string(bytes >> 10U) + "KB"; }

}  // namespace

std::uint64_t disk_use(const std::vector<std::string>& folders) {
  std::uint64_t blocks = 0;
  std::set<ino_t> linked;  // Files with several names.
  const auto count = [&](int, const char*, const struct stat& about) {
    const bool again =
        !S_ISDIR(about.st_mode) && about.st_nlink > 1 && !linked.insert(about.st_ino).second;
    if (!again) blocks += static_cast<std::uint64_t>(about.st_blocks);
  };
  for (const std::string& folder : folders) visit_tree(folder, {.found = count});
  return blocks * kBlock;
}

Result<void> DiskQuota::prepare(const ContainerConfig& container, ContainerPlan& plan) const {
  if (container.disk_bytes == 0) return {};
  plan.disk_folder = container.sandbox;
  plan.disk_max = static_cast<std::uint64_t>(container.disk_bytes);
  if (interval_) plan.inspection_ms = static_cast<std::uint64_t>(*interval_ / milliseconds(1));
  return {};
}

std::optional<Limitation> DiskQuota::inspect(const ContainerPlan& plan) const {
  // A module may have asked for the inspection.
  if (plan.disk_folder.empty() || !interval_) return std::nullopt;
  const std::uint64_t used = used_by(plan);
  if (used <= plan.disk_max) return std::nullopt;
  return Limitation{.reason = StatusReason::ContainerLimitationDisk,
                    .message = "Disk usage (" + kilobytes(used) + ") exceeds quota (" +
                               kilobytes(plan.disk_max) + ")"};
}

void DiskQuota::measure(const ContainerPlan& plan, ContainerUsage& usage) const {
  if (plan.disk_folder.empty()) return;
  usage.disk_limit_bytes = plan.disk_max;
  usage.disk_used_bytes = used_by(plan);
}

}  // namespace meseta
