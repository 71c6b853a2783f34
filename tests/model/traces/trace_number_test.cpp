#include "model/traces/trace_number.hpp"

#include <gtest/gtest.h>

namespace meseta {
namespace {

TEST(TraceNumber, IsReadAsItIsWritten) {
  EXPECT_EQ(read_trace_number("12"), (TraceNumber{12, 0}));
  EXPECT_EQ(read_trace_number("0012.0"), (TraceNumber{12, 0}));
  EXPECT_EQ(read_trace_number("-1.5"), (TraceNumber{-1, -500'000'000}));
  EXPECT_EQ(read_trace_number("-0.0"), TraceNumber());
  EXPECT_EQ(read_trace_number(".25"), (TraceNumber{0, 250'000'000}));
  EXPECT_EQ(read_trace_number("7."), (TraceNumber{7, 0}));
  EXPECT_EQ(read_trace_number("0.1234567899"), (TraceNumber{0, 123'456'789}));
  EXPECT_EQ(read_trace_number("999999999999999999"), (TraceNumber{999'999'999'999'999'999, 0}));
}

TEST(TraceNumber, MayHaveAnExponent) {
  EXPECT_EQ(read_trace_number("1.2476E+07"), (TraceNumber{12'476'000, 0}));
  EXPECT_EQ(read_trace_number("12.5e-3"), (TraceNumber{0, 12'500'000}));
  EXPECT_EQ(read_trace_number("12.5e1"), (TraceNumber{125, 0}));
  EXPECT_EQ(read_trace_number("1e17"), (TraceNumber{100'000'000'000'000'000, 0}));
  EXPECT_EQ(read_trace_number("0e30"), TraceNumber());
}

TEST(TraceNumber, OtherTextsAreNone) {
  for (const char* const text : {"", "-", ".", "e1", "1e", "1e+-1", "1e18", "1,5", "1.2.3", "0x10",
                                 "NaN", "--1", " 1", "1000000000000000000"}) {
    EXPECT_EQ(read_trace_number(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace meseta
