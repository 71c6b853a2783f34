// FreeBlocks holds the free CPUs and memory of a sequence of agents, and compares them with a
// task's needs in blocks of 64 agents.
//
// The amounts are stored as floats, so that the processor can compare several at once. Rounding
// preserves their order, so an agent with enough resources always passes the comparison. An agent
// that lacks a tiny amount can pass too.
#pragma once

#include <array>
#include <bit>
#include <cstddef>
#include <cstdint>
#include <vector>

namespace meseta::planning {

class FreeBlocks {
 public:
  static constexpr std::size_t kBlock = 64;

  struct Amounts {
    double cpus = 0;
    double mem = 0;
  };

  // Initially, no position passes the comparison.
  explicit FreeBlocks(std::size_t positions) : blocks_(positions / kBlock + 1) {
    for (Block& block : blocks_) block.cpus.fill(-1);
  }

  [[nodiscard]] std::size_t blocks() const { return blocks_.size(); }
  [[nodiscard]] static std::uint64_t bit(std::size_t position) {
    return 1ULL << (position % kBlock);
  }

  void set(std::size_t position, Amounts free) {
    Block& block = blocks_[position / kBlock];
    block.cpus[position % kBlock] = static_cast<float>(free.cpus);
    block.mem[position % kBlock] = static_cast<float>(free.mem);
  }

  // Returns a mask with one bit for each position in `block` that has at least `needs` free.
  [[nodiscard]] std::uint64_t fitting_mask(std::size_t block, Amounts needs) const {
    const Block& of = blocks_[block];
    const auto cpus = static_cast<float>(needs.cpus);
    const auto mem = static_cast<float>(needs.mem);
    std::array<std::uint8_t, kBlock> passes{};
    for (std::size_t i = 0; i < kBlock; ++i) {
      passes[i] = static_cast<std::uint8_t>(static_cast<int>(of.cpus[i] >= cpus) &
                                            static_cast<int>(of.mem[i] >= mem));
    }
    // Multiplying by this constant gathers the lowest bits of eight bytes in the product's highest
    // byte.
    constexpr std::uint64_t kGather =
        std::endian::native == std::endian::little ? 0x0102040810204080 : 0x8040201008040201;
    const auto words = std::bit_cast<std::array<std::uint64_t, kBlock / 8>>(passes);
    std::uint64_t bits = 0;
    for (std::size_t i = 0; i < words.size(); ++i) bits |= (words[i] * kGather >> 56U) << (8 * i);
    return bits;
  }

 private:
  struct Block {
    std::array<float, kBlock> cpus;
    std::array<float, kBlock> mem;
  };

  std::vector<Block> blocks_;
};

}  // namespace meseta::planning
