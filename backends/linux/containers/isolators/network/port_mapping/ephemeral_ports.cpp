#include "backends/linux/containers/isolators/network/port_mapping/ephemeral_ports.hpp"

#include <algorithm>

#include "engine/base/try.hpp"

namespace meseta::port_mapping {

Result<PortBlock> EphemeralPorts::take(PortSwitch& ports) {
  const std::scoped_lock lock(mutex_);
  for (; !free_.empty(); free_.pop_back()) {
    // Another agent on this machine may have taken the block.
    const auto taken = ports.is_taken(free_.back());
    TRY(taken);
    if (!*taken) break;
  }
  if (free_.empty()) {
    const auto used = ports.used_ports();
    TRY(used);
    Ranges unused(pool_);
    unused.subtract(*used);
    free_ = whole_blocks_of(unused, block_size_);
    std::reverse(free_.begin(), free_.end());
  }
  if (free_.empty()) {
    return refuse("no block of " + std::to_string(block_size_) + " ephemeral ports is free in " +
                  to_string(Ranges(pool_)) +
                  "; give the agent more ephemeral_ports, or lower "
                  "--ephemeral-ports-per-container");
  }
  const PortBlock block = free_.back();
  free_.pop_back();
  return block;
}

}  // namespace meseta::port_mapping
