#include "planning/moves/room_screen.hpp"

#include <gtest/gtest.h>

namespace meseta::planning {
namespace {

TEST(RoomScreen, OnlyThePositionWithEnoughOfBothPasses) {
  // A float holds neither amount exactly.
  const RoomScreen::Amounts needs{.cpus = 16'777'217, .mem = 65'536'000'001};
  for (std::size_t position = 0; position < 130; ++position) {
    RoomScreen screen(132);
    screen.set(position, needs);
    screen.set(position + 1, {needs.cpus / 2, needs.mem});
    screen.set(position + 2, {needs.cpus, needs.mem / 2});
    for (std::size_t block = 0; block < screen.blocks(); ++block) {
      EXPECT_EQ(screen.passing(block, needs), block == position / 64 ? 1ULL << (position % 64) : 0);
    }
  }
}

TEST(RoomScreen, AnUnsetPositionDoesNotPassEvenForNothing) {
  EXPECT_EQ(RoomScreen(3).passing(0, {}), 0U);
}

}  // namespace
}  // namespace meseta::planning
