// `disk/du` ends a container whose sandbox takes more than the `disk` it asked for, if that is
// enforced. A container that asked for no disk has no limit.
//
// The usage is checked at intervals, so for a while a container can have more. What it writes over
// its image counts, too. Folders that the tasks of a group share count for each of them; volumes of
// the host do not count. Each persistent volume has its own size as its limit.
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
  // `interval`: between two checks; nullopt: the limit is not enforced.
  explicit DiskQuota(std::optional<Duration> interval) : interval_(interval) {}

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  [[nodiscard]] std::optional<Limitation> inspect(const ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  std::optional<Duration> interval_;
};

// Bytes that these folders take on their disks, counted as du(1) does: in blocks, and a file with
// several names once. Does not follow links or enter other mounts.
[[nodiscard]] std::uint64_t disk_use(const std::vector<std::string>& folders);

}  // namespace meseta
