// The parts of a recording that keep its size limited.
#include <gtest/gtest.h>

#include <string>

#include "planning/report/gantt_sample.hpp"
#include "planning/report/shares.hpp"
#include "planning/report/wait_sample.hpp"

namespace meseta::planning {
namespace {

TaskRecord task_on(std::uint32_t agent, Duration ran) {
  return {.agent = agent, .started = Duration{}, .ended = ran};
}

TEST(GanttSample, KeepsAllUpToItsLimitAndThenAllOfEverySecondAgent) {
  GanttSample sample(100, 100);
  for (std::uint32_t agent = 0; agent < 100; ++agent) sample.add(task_on(agent, seconds(1)));
  EXPECT_EQ(sample.tasks().size(), 100);

  sample.add(task_on(4, seconds(1)));
  sample.add(task_on(5, seconds(1)));

  EXPECT_EQ(sample.stride(), 2);
  EXPECT_EQ(sample.tasks().size(), 51);
  EXPECT_EQ(sample.seen(), 102);
}

TEST(GanttSample, KeepsTheLongestTasksOfFewAgents) {
  GanttSample sample(GanttSample::kAgentsMin, 100);
  for (std::int64_t i = 0; i < 1000; ++i) sample.add(task_on(1, seconds(i * 7 % 1000)));

  EXPECT_LE(sample.tasks().size(), 100);
  EXPECT_GE(sample.tasks().size(), 75);
  EXPECT_EQ(sample.floor(), seconds(999 - static_cast<std::int64_t>(sample.tasks().size())));
}

TEST(WaitSample, ASmallGroupStaysWholeBesideALargeOne) {
  WaitSample sample(1000);
  for (std::int64_t i = 0; i < 100'000; ++i) {
    sample.add(i % 1000 == 0 ? 0 : 1, {.length = seconds(i)});
    ASSERT_EQ(sample.kept() == sample.seen(), i < 1000);
    ASSERT_LE(sample.kept(), 1000);
  }

  EXPECT_EQ(sample.groups()[0].weight(), 1);
  double sum = 0;
  for (const WaitSample::Wait& wait : sample.groups()[1].waits) {
    sum += sample.groups()[1].weight() * static_cast<double>(wait.length.ns) / 1e9;
  }
  EXPECT_NEAR(sum / 99'900, 50'000, 4000);
}

TEST(Shares, TheLinesAreTheLargestUsersAndThoseThatWaitAndTheSumOfTheRest) {
  Timeline timeline(1, seconds(1));
  Shares shares(timeline, {1000, 1000, 0}, 20);
  for (std::int64_t i = 0; i < 30; ++i) {
    shares.hold(shares.add_member(std::to_string(i)), {i, 0, 0}, 1, {});
  }
  shares.wait(0, 5, {});
  timeline.close(seconds(1));

  const std::vector<Shares::Line> lines = shares.lines();

  std::string names;
  for (const Shares::Line& line : lines) names += line.name + " ";
  EXPECT_EQ(names, "0 10 11 12 13 14 15 16 17 18 19  ");
  EXPECT_EQ(lines.back().members, 19);
  EXPECT_NEAR(shares.means(lines.back(), Shares::Dominant).front(), (45 + 245) / 1000.0, 1e-9);
}

}  // namespace
}  // namespace meseta::planning
