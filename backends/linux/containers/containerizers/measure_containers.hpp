// measure_containers() finds what containers use, in the background.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/containers/common/init_folder.hpp"
#include "backends/linux/containers/containerizers/isolation.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

struct MeasuredContainer {
  InitFolder folder;
  int init = 0;         // Its process id.
  std::string network;  // See ContainerStatus.
  bool with_disks = true;
};

// Calls `done` on the reactor's thread, with a usage in the place of each container.
void measure_containers(Reactor& reactor, std::shared_ptr<const Isolation> isolation,
                        std::vector<std::optional<MeasuredContainer>> containers,
                        std::function<void(std::vector<std::optional<ContainerUsage>>)> done);

}  // namespace meseta
