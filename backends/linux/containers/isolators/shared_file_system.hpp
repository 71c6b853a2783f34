// The isolator `filesystem/shared` lets a container see the host's files, except for the folders
// that its volumes cover. For example, `{"container_path": "/var/tmp", "host_path": "tmp"}` gives
// the container its own /var/tmp, which is stored in its sandbox.
#pragma once

#include "backends/linux/containers/common/isolator.hpp"

namespace meseta {

class SharedFileSystem final : public Isolator {
 public:
  [[nodiscard]] Result<void> prepare(const ContainerConfig& container,
                                     ContainerPlan& plan) const override;
};

}  // namespace meseta
