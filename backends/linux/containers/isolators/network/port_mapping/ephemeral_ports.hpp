// EphemeralPorts is the pool from which each container gets a block for its outgoing connections.
//
// It hands out all free blocks in turn, and then asks the kernel which are free again. So nothing
// is given back or recovered. A block also rests for a while before its next use, which is good
// because peers remember closed connections.
#pragma once

#include <mutex>
#include <utility>
#include <vector>

#include "backends/linux/containers/isolators/network/port_mapping/port_switch.hpp"

namespace meseta::port_mapping {

class EphemeralPorts {
 public:
  EphemeralPorts(std::vector<Range> pool, std::uint32_t block_size)
      : pool_(std::move(pool)), block_size_(block_size) {}

  // The caller attaches a container with the block before it gives up the switch.
  [[nodiscard]] Result<PortBlock> take(PortSwitch& ports);

 private:
  const std::vector<Range> pool_;
  const std::uint32_t block_size_;
  std::mutex mutex_;
  std::vector<PortBlock> free_;  // The last one is next.
};

}  // namespace meseta::port_mapping
