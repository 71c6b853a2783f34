#include "planning/questions/value_range.hpp"

#include <gmock/gmock.h>

namespace meseta::planning {
namespace {

// The values with blanks between them, or the error.
std::string values_in(const ValueRange::Texts& texts) {
  const auto range = ValueRange::parse(texts);
  if (!range) return range.error().message;
  std::string all;
  for (std::int64_t i = 0; i <= range->last(); ++i) {
    all += (i == 0 ? "" : " ") + range->text(range->at(i));
  }
  return all;
}

TEST(ValueRange, StepsAreAsFineAsTheBoundsAreWritten) {
  EXPECT_EQ(values_in({.max = "3"}), "1 2 3");
  EXPECT_EQ(values_in({.min = "0.8", .max = "1.0"}), "0.8 0.9 1");
  EXPECT_EQ(values_in({.min = "1%", .max = "3%"}), "1% 2% 3%");
}

TEST(ValueRange, TheLastStepCanBeShorter) {
  EXPECT_EQ(values_in({.min = "10s", .max = "35s", .step = "10s"}), "10s 20s 30s 35s");
}

TEST(ValueRange, AnErrorBeginsWithItsFlag) {
  EXPECT_THAT(values_in({.max = "many"}), testing::StartsWith("--max: 'many'"));
  EXPECT_THAT(values_in({.min = "4", .max = "3"}), testing::StartsWith("--min: '4'"));
  EXPECT_THAT(values_in({.max = "3", .step = "1s"}), testing::StartsWith("--step: '1s'"));
}

}  // namespace
}  // namespace meseta::planning
