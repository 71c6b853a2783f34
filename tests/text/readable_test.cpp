#include "text/readable.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

TEST(Readable, NumbersHaveAsManyDecimalsAsTheyNeed) {
  EXPECT_EQ(readable_number(0.1 + 0.2), "0.3");
  EXPECT_EQ(readable_number(64), "64");
  EXPECT_EQ(readable_number(0), "0");
}

TEST(Readable, SizesHaveTheLargestUnit) {
  EXPECT_EQ(readable_size(1023), "1023MB");
  EXPECT_EQ(readable_size(1024), "1GB");
  EXPECT_EQ(readable_size(1536), "1.5GB");
  EXPECT_EQ(readable_size(1024.0 * 1024), "1TB");
}

TEST(Readable, AgesHaveTheLargestUnit) {
  EXPECT_EQ(readable_age(-1), "-");
  EXPECT_EQ(readable_age(59.9), "59s");
  EXPECT_EQ(readable_age(60), "1m");
  EXPECT_EQ(readable_age(3'599), "59m");
  EXPECT_EQ(readable_age(3'600), "1h");
  EXPECT_EQ(readable_age(86'400 * 9), "9d");
}

}  // namespace
}  // namespace meseta
