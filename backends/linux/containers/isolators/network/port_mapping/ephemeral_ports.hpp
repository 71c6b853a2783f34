// EphemeralPorts is the pool from which each container gets a block of ports for its outgoing
// connections.
//
// The pool hands out all free blocks in order, and then asks the kernel which blocks have become
// free. Blocks therefore never have to be returned, or recovered after a restart. A block also
// stays unused for a while before it is reused, which helps because peers remember closed
// connections.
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

  // Returns a free block. The caller must attach a container with the block before it releases the
  // PortSwitch `ports`.
  [[nodiscard]] Result<PortBlock> take(PortSwitch& ports);

 private:
  const std::vector<Range> pool_;
  const std::uint32_t block_size_;
  std::mutex mutex_;
  // The blocks that are still to be handed out. The last element is used next.
  std::vector<PortBlock> free_;
};

}  // namespace meseta::port_mapping
