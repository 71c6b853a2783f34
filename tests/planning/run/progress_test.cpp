#include "planning/run/progress.hpp"

#include <gtest/gtest.h>

#include <string>

#include "planning/trials/run_count.hpp"

namespace meseta::planning {
namespace {

TEST(Progress, HasTheSpeedAndTheRemainingTime) {
  EXPECT_EQ(progress_text({.simulated = minutes(15), .duration = hours(1), .events = 6'000'000},
                          seconds(2)),
            "25 %, 6 s left: 15m simulated, 6,000,000 events (3,000,000/s)");
}

TEST(Progress, WithoutADurationCountsTasks) {
  EXPECT_EQ(
      progress_text({.simulated = days(3), .events = 10, .tasks_ended = 1, .tasks = 2}, seconds(1)),
      "50 %, 1 s left: 3d simulated, 10 events (10/s), 1 of 2 tasks ended");
}

TEST(Progress, CountsTheTasksThatAreStillToCome) {
  ProgressState state{.simulated = days(3), .tasks_ended = 9, .tasks = 10, .tasks_planned = 90};
  const std::string text = "10 %, 9 s left: 3d simulated, 0 events (0/s), 9 of 90 tasks ended";
  EXPECT_EQ(progress_text(state, seconds(1)), text);
  state.duration = days(300);  // It is idle long before.
  EXPECT_EQ(progress_text(state, seconds(1)), text);
}

TEST(Progress, OnlyARunWithMuchLeftDeservesHints) {
  const auto at = [](std::int64_t minute) {
    return ProgressState{.simulated = minutes(minute), .duration = minutes(100)};
  };
  EXPECT_FALSE(deserves_hints(at(1), seconds(1)));
  EXPECT_TRUE(deserves_hints(at(10), seconds(2)));
  EXPECT_FALSE(deserves_hints(at(25), seconds(2)));
  EXPECT_FALSE(deserves_hints(at(99), seconds(600)));
  EXPECT_FALSE(deserves_hints({}, seconds(9)));
  EXPECT_TRUE(deserves_hints({}, seconds(10)));
  EXPECT_FALSE(deserves_hints(
      {.tasks_ended = 1, .tasks = 100, .tasks_launched = 100, .tasks_planned = 100}, seconds(2)));
}

TEST(Progress, ALogGetsFewLinesButNoLongSilence) {
  EXPECT_EQ(next_log_line({}), seconds(30));
  EXPECT_EQ(next_log_line(minutes(2)), minutes(4));
  EXPECT_EQ(next_log_line(minutes(60)), minutes(65));
}

TEST(Progress, RunsThatWereFoundSayNothingOfTheTimeLeft) {
  EXPECT_EQ(run_count_text({.runs = 20, .already_done = 10, .done = 10}, seconds(9)),
            "10 of 20 runs");
  EXPECT_EQ(run_count_text({.step = 2, .runs = 20, .already_done = 10, .done = 12}, seconds(4)),
            "step 2: 12 of 20 runs, 17 s left");
}

TEST(Progress, HasNoRemainingTimeBeforeItIsKnown) {
  EXPECT_EQ(progress_text({}, {}), "0 s simulated, 0 events");
  EXPECT_EQ(progress_text({.simulated = seconds(3), .real = true}, {}),
            "3 s of real time, 0 events");
}

}  // namespace
}  // namespace meseta::planning
