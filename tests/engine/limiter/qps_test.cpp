#include "engine/limiter/qps.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <string>

namespace meseta {
namespace {

std::int64_t ns(std::string_view text) {
  const auto interval = parse_qps(text);
  return interval ? interval->ns : -1;
}
std::string why_refused(std::string_view text) {
  const auto interval = parse_qps(text);
  return interval ? "" : interval.error().message;
}

TEST(Qps, IsAnIntervalRoundedUp) {
  EXPECT_EQ(ns("1"), 1'000'000'000);
  EXPECT_EQ(ns("1000"), 1'000'000);
  EXPECT_EQ(ns("0.5"), 2'000'000'000);
  EXPECT_EQ(ns("3"), 333'333'334);
  EXPECT_EQ(ns("55.5"), 18'018'019);  // 18018018.018...
  EXPECT_EQ(ns("999999999"), 2);      // 1.000000001
  EXPECT_EQ(ns("333333333.5"), 3);    // 2.9999999985
}

TEST(Qps, IsTheSameHoweverItIsWritten) {
  for (const char* text : {"12.5", "12.50", "0012.5", "1.25e1", "1.25E+1", "125e-1",
                           "12500000000000000000000000e-24"}) {
    EXPECT_EQ(ns(text), 80'000'000) << text;
  }
}

TEST(Qps, IsOneAnHourToOneANanosecond) {
  EXPECT_EQ(ns("1000000000"), 1);
  EXPECT_EQ(why_refused("1000000000.1"),
            "'1000000000.1' is too large; expected at most 1000000000 calls per second");
  EXPECT_EQ(why_refused("1e10"),
            "'1e10' is too large; expected at most 1000000000 calls per second");
  EXPECT_EQ(why_refused("1e999999"),
            "'1e999999' is too large; expected at most 1000000000 calls per second");
  EXPECT_EQ(ns("0.000277777777777778"), 3'600'000'000'000);
  EXPECT_EQ(why_refused("0.000277777777777777"),
            "'0.000277777777777777' is too small; expected at least 0.000277777777777778 (one call "
            "per hour)");
  EXPECT_EQ(why_refused("1e-999999"),
            "'1e-999999' is too small; expected at least 0.000277777777777778 (one call per hour)");
}

TEST(Qps, IsMoreThanZero) {
  for (const char* text : {"0", "0.0", "-0", "0e5", "-1", "-0.5"}) {
    EXPECT_EQ(why_refused(text), "'" + std::string(text) + "' must be more than 0");
  }
}

TEST(Qps, HasAtMost18DigitsThatCount) {
  EXPECT_EQ(ns("1.00000000000000001"), 1'000'000'000);  // 18; rounded up from just below.
  EXPECT_EQ(ns("0.999999999999999999"), 1'000'000'001);
  EXPECT_EQ(why_refused("1.000000000000000001"),
            "'1.000000000000000001' is too long; expected at most 18 digits");
}

TEST(Qps, IsANumber) {
  for (const char* text : {"", "-", "fast", "1/s", "1e", "1.2.3", "0x10", " 1", "+1"}) {
    EXPECT_EQ(why_refused(text),
              "'" + std::string(text) + "' is not a number; expected a value such as 100 or 0.5");
  }
}

// 1000 s divided by so many calls.
RC_GTEST_PROP(QpsProperty, IsTheLeastIntervalThatDoesNotExceedTheRate, ()) {
  const auto thousandths = *rc::gen::inRange<std::int64_t>(1, 5'000'000);
  std::string text = std::to_string(thousandths / 1000) + ".";
  text += std::to_string(1000 + thousandths % 1000).substr(1);
  const std::int64_t interval = ns(text);
  const std::int64_t thousand_seconds = 1'000'000'000'000;
  RC_ASSERT(interval * thousandths >= thousand_seconds);
  RC_ASSERT((interval - 1) * thousandths < thousand_seconds);
}

}  // namespace
}  // namespace meseta
