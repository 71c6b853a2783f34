#include "planning/moves/free_blocks.hpp"

#include <gtest/gtest.h>

namespace meseta::planning {
namespace {

TEST(FreeBlocks, OnlyThePositionWithEnoughOfBothPasses) {
  // A float holds neither amount exactly.
  const FreeBlocks::Amounts needs{.cpus = 16'777'217, .mem = 65'536'000'001};
  for (std::size_t position = 0; position < 130; ++position) {
    FreeBlocks free(132);
    free.set(position, needs);
    free.set(position + 1, {needs.cpus / 2, needs.mem});
    free.set(position + 2, {needs.cpus, needs.mem / 2});
    for (std::size_t block = 0; block < free.blocks(); ++block) {
      EXPECT_EQ(free.fitting_mask(block, needs),
                block == position / 64 ? 1ULL << (position % 64) : 0);
    }
  }
}

TEST(FreeBlocks, AnUnsetPositionDoesNotPassEvenForNothing) {
  EXPECT_EQ(FreeBlocks(3).fitting_mask(0, {}), 0U);
}

}  // namespace
}  // namespace meseta::planning
