// `cgroups/blkio` counts what a container reads from disks and writes to them.
//
// Reads from the page cache do not count. With cgroups of version 1, neither do writes that the
// kernel delays.
#pragma once

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class BlkioCgroup final : public Isolator {
 public:
  // Makes the kernel count for all disks of this computer.
  explicit BlkioCgroup(Cgroups::Controller controller);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  Cgroups::Controller controller_;
};

}  // namespace meseta
