// measure_containers() measures the resource usage of containers in the background.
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
  int init = 0;  // The pid of the container's meseta-init.
  // The path of the container's network namespace. If empty, the network is not measured.
  std::string network;
  bool with_disks = true;
};

// Measures `containers` and calls `done` on the reactor's thread. The result has one entry for each
// entry of `containers`, in the same order.
void measure_containers(Reactor& reactor, std::shared_ptr<const Isolation> isolation,
                        std::vector<std::optional<MeasuredContainer>> containers,
                        std::function<void(std::vector<std::optional<ContainerUsage>>)> done);

}  // namespace meseta
