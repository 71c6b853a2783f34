#include "model/workload/load.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

TEST(NumberName, ReadsBackWhatItWrote) {
  for (const std::uint32_t task : {0U, 17U, UINT32_MAX}) {
    for (const std::uint32_t attempt : {0U, 1U, UINT32_MAX}) {
      const auto read = parse_number_name(number_name(task, attempt));
      ASSERT_TRUE(read.has_value());
      EXPECT_EQ(read->task, task);
      EXPECT_EQ(read->attempt, attempt);
    }
  }
  for (const char* foreign : {"", "x", "1.", "1.0", "1.x", "1 ", "4294967296"}) {
    EXPECT_FALSE(parse_number_name(Text(foreign)).has_value()) << foreign;
  }
}

}  // namespace
}  // namespace meseta
