#include "engine/base/vectors.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace meseta {
namespace {

TEST(Vectors, AppendedRecordsSurviveGrowth) {
  std::vector<std::string> names;
  for (int i = 0; i < 100; ++i) {
    const std::string& added = append_made(names, [&] { return std::string(40 + i, 'a'); });
    EXPECT_EQ(&added, &names.back());
  }
  for (int i = 0; i < 100; ++i) EXPECT_EQ(names[i], std::string(40 + i, 'a'));
}

TEST(Vectors, RoomGrowsByAnEighthAndOnlyIfItIsNeeded) {
  std::vector<int> numbers;
  make_room(numbers, 800);
  EXPECT_EQ(numbers.capacity(), 900U);
  make_room(numbers, 900);
  EXPECT_EQ(numbers.capacity(), 900U);
}

TEST(Vectors, DiscardFreesTheMemory) {
  std::vector<int> numbers(1000);
  discard(numbers);
  EXPECT_EQ(numbers.capacity(), 0U);
}

}  // namespace
}  // namespace meseta
