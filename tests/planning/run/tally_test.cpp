#include "planning/run/tally.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "model/results/summary_json.hpp"

namespace meseta::planning {
namespace {

TEST(Tally, FillsCountsAndTimesOfAllAndOfEach) {
  Tally tally(2);
  for (const std::uint32_t framework : {0U, 1U}) {
    tally.submitted(framework);
    tally.launched(framework, seconds(framework));
  }
  tally.started(0, milliseconds(7));
  tally.ended(0, TaskState::Finished);
  Summary summary;
  summary.frameworks_detail = {{.name = "a"}, {.name = "b"}};

  tally.fill(summary, {});

  EXPECT_EQ(summary.tasks.submitted, 2U);
  EXPECT_EQ(summary.tasks.running, 1U);
  EXPECT_EQ(summary.tasks.running_max, 2U);
  EXPECT_EQ(summary.launch_latency.p50, milliseconds(7));
  EXPECT_EQ(summary.waiting.max, seconds(1));
  EXPECT_EQ(summary.frameworks_detail[0].tasks.finished, 1U);
  EXPECT_EQ(summary.frameworks_detail[1].waiting.p50, seconds(1));
  EXPECT_EQ(summary.frameworks_detail[1].launch_latency.count, 0U);
}

TEST(Tally, ListsWaitsByClassWithUnplacedTasksFirst) {
  Tally tally(1);
  tally.waited({.framework = 0,
                .task = Text("placed"),
                .waited = seconds(3),
                .launched = true,
                .obstacles = {{0, Obstacle::NoCpus, 4}, {2, Obstacle::NoMem, 1}}});
  tally.waited({.framework = 0, .task = Text("not"), .waited = seconds(9), .launched = false});
  Summary summary;
  summary.frameworks_detail = {{.name = "web"}};
  EXPECT_EQ(tally.other_classes(2), 1U);

  tally.fill(summary, std::vector<std::string>{"rack-a", "rack-b", "other-0"});

  ASSERT_EQ(summary.waits.size(), 2U);
  EXPECT_EQ(summary.waited, 2U);
  EXPECT_EQ(summary.waits[0].task, "not");
  EXPECT_EQ(summary.waits[0].reason, "no-agents");
  EXPECT_EQ(summary.waits[1],
            (WaitReport{.framework = "web",
                        .task = "placed",
                        .waited = seconds(3),
                        .reason = "no-cpus",
                        .classes = {{"rack-a", {{"no-cpus", 4}}}, {"other-0", {{"no-mem", 1}}}}}));
}

TEST(Tally, WhatIsNotPlacedCountsWithItsTimeSoFar) {
  Tally tally(1);
  for (int i = 0; i < 100; ++i) tally.submitted(0);
  for (int i = 0; i < 50; ++i) {
    tally.launched(0, seconds(0));
    tally.started(0, seconds(0));
  }
  for (int i = 0; i < 25; ++i) tally.withdrawn(0, seconds(60));
  for (int i = 0; i < 25; ++i) tally.still_waiting(0, seconds(100));
  Summary summary;
  summary.frameworks_detail = {{.name = "web"}};
  tally.fill(summary, {});

  for (const Spread& spread : {summary.waiting, summary.launch_latency}) {
    EXPECT_EQ(spread.count, 100U);
    EXPECT_EQ(spread.p50, seconds(0));
    EXPECT_EQ(spread.p90, seconds(100));
    EXPECT_EQ(spread.mean, seconds(40));
  }
  EXPECT_EQ(summary.tasks.withdrawn, 25U);
  EXPECT_EQ(summary.tasks.pending, 25U);
}

TEST(Tally, GroupsAllWaitsByReasonAndKeepsARandomSample) {
  Tally tally(1);
  constexpr std::int64_t kAll = 2 * Tally::kWaitsMax;
  for (std::int64_t i = 0; i < kAll; ++i) {
    tally.waited({.framework = 0,
                  .task = Text(std::to_string(i)),
                  .waited = milliseconds(i),
                  .launched = i % 4 != 0,
                  .obstacles = {{0, i % 8 == 0 ? Obstacle::NoMem : Obstacle::NoCpus, 4}}});
  }
  Summary summary;
  summary.frameworks_detail = {{.name = "web"}};
  tally.fill(summary, std::vector<std::string>{"rack"});

  ASSERT_EQ(summary.waited_for.size(), 2U);
  EXPECT_EQ(summary.waited_for[0].reason, "no-cpus");
  EXPECT_EQ(summary.waited_for[0].tasks, kAll * 7 / 8);
  EXPECT_EQ(summary.waited_for[0].unplaced, kAll / 8);
  EXPECT_EQ(summary.waited_for[0].max, milliseconds(kAll - 1));
  EXPECT_EQ(summary.waited_for[0].example, std::to_string(kAll - 1));
  EXPECT_EQ(summary.waited_for[1].tasks, kAll / 8);
  EXPECT_EQ(summary.waited, kAll);
  EXPECT_LE(summary.waits.size(), Tally::kWaitsMax);
  Duration sum;
  for (const WaitReport& wait : summary.waits) sum = sum + wait.waited;
  const double mean = static_cast<double>(sum.ns) / static_cast<double>(summary.waits.size());
  constexpr double kMillisecond = 1e6;
  EXPECT_NEAR(mean, kAll * kMillisecond / 2, kAll * kMillisecond / 100);
}

TEST(Tally, NamesWhatTheAllocatorWithholds) {
  Tally tally(1);
  const Census::Wait wait{.framework = 0,
                          .task = Text("t"),
                          .waited = seconds(1),
                          .launched = true,
                          .obstacles = {{0, Obstacle::NotOffered, 4}},
                          .demand = 3};
  tally.withhold(0, 3, Obstacle::QuotaLimit);
  tally.waited(wait);
  tally.withhold(0, 3, std::nullopt);
  tally.waited(wait);
  Summary summary;
  summary.frameworks_detail = {{.name = "web"}};
  tally.fill(summary, std::vector<std::string>{"rack"});
  ASSERT_EQ(summary.waits.size(), 2U);
  EXPECT_EQ(summary.waits[0].reason, "quota-limit");
  EXPECT_EQ(summary.waits[1].reason, "not-offered");
}

TEST(MainReason, IsTooLargeOnlyIfItFitsNowhere) {
  EXPECT_EQ(main_reason({{0, Obstacle::TooLarge, 5}, {1, Obstacle::WrongModel, 9}}), "too-large");
  EXPECT_EQ(main_reason({{0, Obstacle::WrongModel, 9}}), "wrong-model");
  EXPECT_EQ(main_reason({{0, Obstacle::TooLarge, 50}, {1, Obstacle::NoGpuCard, 1}}), "no-gpu-card");
}

TEST(Tally, ListingFewWaitsDoesNotChangeTheJson) {
  std::vector<Summary> summaries(2, {.frameworks_detail = {{.name = "web"}}});
  for (Summary& summary : summaries) {
    Tally tally(1);
    if (&summary == &summaries.back()) tally.list_few_placed_waits();
    for (std::uint32_t i = 0; i < 2 * Tally::kWaitsMax; ++i) {
      tally.waited({.framework = 0,
                    .task = Text("t"),
                    .waited = milliseconds(i),
                    .launched = i % 10'000 != 0,
                    .obstacles = {}});
    }
    tally.fill(summary, {});
  }
  EXPECT_EQ(summary_json(summaries.front()), summary_json(summaries.back()));
  EXPECT_LT(summaries.back().waits.size(), summaries.front().waits.size() / 20);
}

}  // namespace
}  // namespace meseta::planning
