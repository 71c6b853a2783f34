#include "planning/report/timeline.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <vector>

#include "engine/base/choices.hpp"

namespace meseta::planning {
namespace {

using ::testing::ElementsAre;

TEST(Timeline, AKnownLengthHasExactlySoManyPoints) {
  Timeline timeline(4, seconds(8));
  const auto gauge = timeline.add(Timeline::Peaks::Yes);
  timeline.set(gauge, seconds(1), 10);
  timeline.set(gauge, seconds(5), 2);
  timeline.close(seconds(8));

  EXPECT_THAT(timeline.means(gauge), ElementsAre(5, 10, 6, 2));
  EXPECT_THAT(timeline.peaks(gauge), ElementsAre(10, 10, 10, 2));
}

TEST(Timeline, APeakOutlivesTheJoiningOfIntervals) {
  Timeline timeline(10, std::nullopt);
  const auto gauge = timeline.add(Timeline::Peaks::Yes);
  timeline.set(gauge, milliseconds(1), 7);
  timeline.set(gauge, milliseconds(1), 0);
  timeline.close(days(3650));

  EXPECT_EQ(timeline.peaks(gauge).front(), 7);
  EXPECT_EQ(timeline.peaks(gauge).back(), 0);
}

TEST(Timeline, MeansAreThoseOfAddingEachSpanToEachInterval) {
  constexpr Site kSpan{"test.span"};
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    const Choices choices(seed);
    const Duration end = choices.between(seconds(1), days(1), kSpan, 0, 0);
    Timeline timeline(37, std::nullopt);
    const auto gauge = timeline.add();
    std::vector<std::pair<Duration, Duration>> spans;
    for (std::int64_t i = 1; i <= 100; ++i) {
      const Duration to = choices.between({}, Duration{end.ns / 100 * i}, kSpan, i, 0);
      spans.emplace_back(choices.between({}, to, kSpan, i, 1), to);
      timeline.change(gauge, to, -3);
      timeline.change(gauge, spans.back().first, 3);
    }
    timeline.close(end);

    const std::vector<double> means = timeline.means(gauge);
    ASSERT_THAT(means.size(), ::testing::AllOf(::testing::Ge(19), ::testing::Le(37))) << seed;
    Duration left;
    for (const double mean : means) {
      const Duration right = std::min(left + timeline.interval(), end);
      std::int64_t area = 0;
      for (const auto& [from, to] : spans) {
        area += 3 * std::max(std::min(to, right) - std::max(from, left), Duration{}).ns;
      }
      EXPECT_NEAR(mean, static_cast<double>(area) / static_cast<double>((right - left).ns), 1e-6)
          << seed;
      left = right;
    }
  }
}

}  // namespace
}  // namespace meseta::planning
