#include "planning/sweep/grid.hpp"

#include <gmock/gmock.h>

#include "model/components/unwrap.hpp"

namespace meseta::planning {
namespace {

using Words = std::vector<std::string>;

TEST(SweepAxis, HasTheValuesOfRangesAndKeepsCommasInBrackets) {
  EXPECT_EQ(unwrap(parse_axis("a=1..3, 0.5..0.9:0.25")).values,
            (Words{"1", "2", "3", "0.5", "0.75"}));
  EXPECT_EQ(unwrap(parse_axis("a=[x,y],'p,q'")).values, (Words{"[x,y]", "'p,q'"}));
}

TEST(SweepAxis, IsRefusedWithWhatWasExpected) {
  for (const auto& [text, expected] : {std::pair{"a", "PATH=A,B,C"},
                                       {"seed=1,2", "--seeds"},
                                       {"a=1,,2", "a list without empty values"},
                                       {"a=3..1", "an ascending range"},
                                       {"a=1,1..2", "a list without duplicate values"},
                                       {"a=0..10000", "at most 10,000 values"}}) {
    const auto axis = parse_axis(text);
    ASSERT_FALSE(axis) << text;
    EXPECT_THAT(axis.error().message, ::testing::HasSubstr(expected));
  }
}

TEST(SweepGrid, TheLastAxisChangesFastestAndLinesFollowTheNumericOne) {
  Grid grid;
  ASSERT_TRUE(grid.add(unwrap(parse_axis("count=10,20"))));
  ASSERT_TRUE(grid.add(unwrap(parse_axis("policy=a,b,c"))));

  EXPECT_EQ(grid.cells(), 6U);
  EXPECT_EQ(grid.overrides(4), (Words{"count=20", "policy=b"}));
  ASSERT_EQ(grid.lines().size(), 3U);
  EXPECT_EQ(grid.lines()[2].labels, Words{"c"});
  EXPECT_EQ(grid.lines()[2].cells, (std::vector<std::size_t>{2, 5}));
}

TEST(SweepGrid, RefusesAPathTwiceAndTooManyCells) {
  Grid grid;
  ASSERT_TRUE(grid.add(unwrap(parse_axis("a=1..100"))));

  EXPECT_FALSE(grid.add(unwrap(parse_axis("a=0"))));
  EXPECT_FALSE(grid.add(unwrap(parse_axis("b=1..101"))));
  EXPECT_TRUE(grid.add(unwrap(parse_axis("b=1..100"))));
}

}  // namespace
}  // namespace meseta::planning
