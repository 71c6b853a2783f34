#include "text/numbers.hpp"

#include <gtest/gtest.h>

#include "text/readable.hpp"

namespace meseta {
namespace {

TEST(Numbers, AnExactAmountHasTheLargestUnitThatDividesIt) {
  EXPECT_EQ(exact_text(0, kByteUnits), "0B");
  EXPECT_EQ(exact_text(1025, kByteUnits), "1025B");
  EXPECT_EQ(exact_text(1536 << 10, kByteUnits), "1536KB");
  EXPECT_EQ(exact_text(1ULL << 50U, kByteUnits), "1024TB");
}

TEST(Numbers, ARoundedAmountHasTheLargestUnitThatItReaches) {
  EXPECT_EQ(rounded_text(0, kByteUnits), "0B");
  EXPECT_EQ(rounded_text(1023, kByteUnits), "1023B");
  EXPECT_EQ(rounded_text(1024, kByteUnits), "1KB");
  EXPECT_EQ(rounded_text(1280, kByteUnits), "1.3KB");  // Half up.
  EXPECT_EQ(rounded_text(UINT64_MAX, kByteUnits), "16,777,216TB");
}

TEST(Numbers, SizesInTablesHaveNoSeparatorsAndAreBounded) {
  EXPECT_EQ(readable_bytes(1023.5 * 1024), "1023.5KB");
  EXPECT_EQ(readable_bytes(-1), "0B");
  EXPECT_EQ(readable_bytes(1e300), "16252928TB");
}

}  // namespace
}  // namespace meseta
