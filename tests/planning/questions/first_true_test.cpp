#include "planning/questions/first_true.hpp"

#include <gtest/gtest.h>

#include <set>

namespace meseta::planning {
namespace {

TEST(FirstTrue, FindsEachAnswerFromEachGuessAndTestsNoIndexTwice) {
  constexpr std::int64_t kLast = 20;
  for (std::int64_t answer = 0; answer <= kLast + 1; ++answer) {
    for (std::int64_t guess = -1; guess <= kLast; ++guess) {
      std::set<std::int64_t> tested;
      const auto found = first_true(kLast, guess < 0 ? std::nullopt : std::optional(guess),
                                    [&](std::int64_t index) -> Result<bool> {
                                      EXPECT_TRUE(tested.insert(index).second) << index;
                                      return index >= answer;
                                    });
      ASSERT_EQ(found.value_or(-1), answer) << "from " << guess;
      EXPECT_LE(tested.size(), guess == answer ? 2U : 10U);
    }
  }
}

TEST(FirstTrue, EndsWithTheErrorOfATest) {
  const auto found =
      first_true(5, 2, [](std::int64_t) -> Result<bool> { return refuse("a run crashed"); });

  ASSERT_FALSE(found);
  EXPECT_EQ(found.error().message, "a run crashed");
}

}  // namespace
}  // namespace meseta::planning
