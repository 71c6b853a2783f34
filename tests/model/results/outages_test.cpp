#include "model/results/outages.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <vector>

namespace meseta {
namespace {

Time after_s(std::int64_t s) { return Time{} + seconds(s); }

TEST(Outages, CountEachInstanceFromTheStartOfItsService) {
  Outages outages;
  outages.add_service(2, after_s(10));
  outages.up(0, 0, after_s(11));
  outages.up(0, 1, after_s(13));
  outages.down(0, 0, after_s(20));
  outages.down(0, 1, after_s(25));
  outages.up(0, 0, after_s(50));
  outages.up(0, 1, after_s(60));

  EXPECT_EQ(outages.of(0, after_s(100)), (Outage{.instances = 2,
                                                 .seconds_milli = (1 + 3 + 30 + 35) * 1'000,
                                                 .longest = seconds(35),
                                                 .recovery = seconds(40),
                                                 .missing_ns = seconds(69).ns,
                                                 .wanted_ns = seconds(180).ns}));
}

TEST(Outages, WhatIsOutAtTheEndCountsUntilThen) {
  Outages outages;
  outages.add_service(3, after_s(0));
  outages.up(0, 0, after_s(0));

  const Outage outage = outages.of(0, after_s(60));
  EXPECT_EQ(outage.seconds_milli, 120'000);
  EXPECT_EQ(outage.longest, seconds(60));
  EXPECT_EQ(outage.recovery, seconds(60));
}

TEST(Outages, AnInstanceThatRunsTwiceIsNotOutUntilBothHaveEnded) {
  Outages outages;
  outages.add_service(1, after_s(0));
  outages.up(0, 0, after_s(0));
  outages.up(0, 0, after_s(5));
  outages.down(0, 0, after_s(10));
  EXPECT_EQ(outages.of(0, after_s(20)).seconds_milli, 0);
  outages.down(0, 0, after_s(20));
  EXPECT_EQ(outages.of(0, after_s(21)).seconds_milli, 1'000);
}

TEST(Outages, AServiceThatNeverStartsHasNothingToMeasure) {
  Outages outages;
  outages.add_service(5, after_s(100));
  EXPECT_EQ(outages.of(0, after_s(50)), Outage{});
}

// Compares with a table that has a cell for each instance and second.
RC_GTEST_PROP(OutagesProperty, AreThoseOfATableOfSeconds, ()) {
  constexpr std::int64_t kEnd = 40;
  const auto instances = *rc::gen::inRange<std::uint32_t>(1, 5);
  const auto start = *rc::gen::inRange<std::int64_t>(0, 10);
  std::vector<std::vector<bool>> runs(instances, std::vector<bool>(kEnd));
  Outages outages;
  outages.add_service(instances, after_s(start));
  for (std::int64_t s = 0; s < kEnd; ++s) {
    // They run after others have ended, so that one is always out.
    std::vector<std::uint32_t> back;
    for (std::uint32_t i = 0; i < instances; ++i) {
      const bool before = s > 0 && runs[i][static_cast<std::size_t>(s - 1)];
      const bool now = *rc::gen::weightedElement<bool>({{3, before}, {1, !before}});
      runs[i][static_cast<std::size_t>(s)] = now;
      if (now && !before) back.push_back(i);
      if (!now && before) outages.down(0, i, after_s(s));
    }
    for (const std::uint32_t i : back) outages.up(0, i, after_s(s));
  }
  std::int64_t sum = 0;
  std::int64_t longest = 0;
  std::int64_t recovery = 0;
  std::int64_t some_out = 0;
  std::vector<std::int64_t> out(instances);
  for (std::int64_t s = start; s < kEnd; ++s) {
    bool any = false;
    for (std::uint32_t i = 0; i < instances; ++i) {
      const bool is_out = !runs[i][static_cast<std::size_t>(s)];
      out[i] = is_out ? out[i] + 1 : 0;
      sum += is_out;
      any = any || is_out;
      longest = std::max(longest, out[i]);
    }
    some_out = any ? some_out + 1 : 0;
    recovery = std::max(recovery, some_out);
  }
  const Outage outage = outages.of(0, after_s(kEnd));
  RC_ASSERT(outage.seconds_milli == sum * 1'000);
  RC_ASSERT(outage.longest == seconds(longest));
  RC_ASSERT(outage.recovery == seconds(recovery));
  const std::int64_t wanted = (kEnd - start) * instances;
  RC_ASSERT(outage.availability().value == (wanted - sum) * 1'000'000 / wanted);
}

RC_GTEST_PROP(HeadcountProperty, IsThatOfATableOfSeconds, ()) {
  constexpr std::int64_t kEnd = 40;
  const auto wanted = *rc::gen::inRange<std::int64_t>(1, 5);
  Headcount headcount;
  headcount.set_wanted(after_s(0), static_cast<std::uint32_t>(wanted));
  std::vector<std::int64_t> running(kEnd);
  for (int tasks = *rc::gen::inRange(0, 12); tasks > 0; --tasks) {
    const auto from = *rc::gen::inRange<std::int64_t>(0, kEnd);
    const auto to = *rc::gen::inRange<std::int64_t>(from, 2 * kEnd);
    headcount.up(after_s(from));
    headcount.down(after_s(to));
    for (std::int64_t s = from; s < std::min(to, kEnd); ++s) ++running[static_cast<std::size_t>(s)];
  }
  std::int64_t served = 0;
  for (const std::int64_t tasks : running) served += std::min(tasks, wanted);
  const Outage outage = headcount.figures_until(after_s(kEnd)).outage;
  RC_ASSERT(outage.seconds_milli == (kEnd * wanted - served) * 1'000);
  RC_ASSERT(outage.availability().value == served * 1'000'000 / (kEnd * wanted));
}

TEST(Outages, AnAvailabilityIsNeverRoundedUp) {
  EXPECT_EQ(to_text(Outage{.missing_ns = 1, .wanted_ns = 1'000'000'000}.availability()),
            "99.999 %");
  EXPECT_EQ(to_text(Outage{.missing_ns = 0, .wanted_ns = 1'000'000'000}.availability()), "100 %");
}

}  // namespace
}  // namespace meseta
