#include "model/results/sample.hpp"

#include <gtest/gtest.h>

#include <cstdint>

namespace meseta {
namespace {

TEST(Sample, HasAllElementsUpToItsLimit) {
  Sample<int> sample(100);
  for (int i = 0; i < 100; ++i) sample.add(i);
  ASSERT_EQ(sample.kept().size(), 100U);
  EXPECT_EQ(sample.kept().back().second, 99);
  sample.add(100);
  EXPECT_LE(sample.kept().size(), 100U);
  EXPECT_EQ(sample.seen(), 101U);
}

// Later elements are as likely to be kept as earlier ones, also if equal elements alternate.
TEST(Sample, HasTheMeanOfAllElements) {
  constexpr std::int64_t kAll = 1'000'000;
  Sample<std::int64_t> sample(10'000);
  for (std::int64_t i = 0; i < kAll; ++i) {
    const std::int64_t element = i % 2 == 0 ? i : 0;
    sample.takes_next() ? sample.add(element) : sample.skip();
  }
  const auto kept = static_cast<std::int64_t>(sample.kept().size());
  EXPECT_GT(kept, 4'000);
  EXPECT_LE(kept, 10'000);
  std::int64_t sum = 0;
  for (const auto& [position, element] : sample.kept()) sum += element;
  EXPECT_NEAR(static_cast<double>(sum) / static_cast<double>(kept), kAll / 4.0, kAll / 100.0);
}

}  // namespace
}  // namespace meseta
