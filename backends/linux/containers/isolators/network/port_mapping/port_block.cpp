#include "backends/linux/containers/isolators/network/port_mapping/port_block.hpp"

#include <algorithm>

namespace meseta::port_mapping {

std::vector<PortBlock> blocks_of(const Ranges& ports, std::uint32_t size_max) {
  std::vector<PortBlock> blocks;
  for (const Range& range : ports.list()) {
    const std::uint64_t end = std::min<std::uint64_t>(range.end, kPorts - 1) + 1;
    for (std::uint64_t first = range.begin; first < end; first += blocks.back().size) {
      std::uint32_t size = size_max;
      while (first % size != 0 || first + size > end) size /= 2;
      blocks.push_back({static_cast<std::uint32_t>(first), size});
    }
  }
  return blocks;
}

std::vector<PortBlock> whole_blocks_of(const Ranges& ports, std::uint32_t size) {
  std::vector<PortBlock> blocks = blocks_of(ports, size);
  std::erase_if(blocks, [size](const PortBlock& block) { return block.size != size; });
  return blocks;
}

}  // namespace meseta::port_mapping
