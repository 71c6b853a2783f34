// The isolator `cgroups/blkio` measures how much a container reads from and writes to disks.
//
// Reads that the page cache serves are not counted. With cgroups version 1, buffered writes that
// the kernel performs later are not counted either.
#pragma once

#include "backends/linux/containers/common/cgroups.hpp"
#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class BlkioCgroup final : public Isolator {
 public:
  // Enables the kernel's I/O accounting for all disks of this machine.
  explicit BlkioCgroup(Cgroups::Controller controller);

  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
  void measure(const ContainerPlan& plan, ContainerUsage& usage) const override;

 private:
  Cgroups::Controller controller_;
};

}  // namespace meseta
