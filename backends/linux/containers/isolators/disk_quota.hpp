// The isolator `disk/du` kills a container whose sandbox uses more than the `disk` that it
// requested, if the limit is enforced. A container that requested no disk has no limit.
//
// Usage is checked periodically, so a container can exceed its limit for a while. Files that the
// container writes on top of its image also count. A folder that the tasks of a group share counts
// for each of the tasks, and host volumes do not count. Each persistent volume is limited to its
// own size.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/isolator.hpp"
#include "engine/base/time.hpp"

namespace meseta {

class DiskQuota final : public Isolator {
 public:
  // `interval` is the time between two checks. With nullopt, usage is measured but the limit is not
  // enforced.
  explicit DiskQuota(std::optional<Duration> interval) : interval_(interval) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] std::optional<Limitation> inspect(const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  std::optional<Duration> interval_;
};

// Returns the disk space that `folders` use, in bytes. Like du(1), it counts allocated blocks, and
// counts a file with several hard links once. It does not follow symbolic links or enter other
// mounts.
[[nodiscard]] std::uint64_t disk_use(const std::vector<std::string>& folders);

}  // namespace meseta
