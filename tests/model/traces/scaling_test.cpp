#include "model/traces/scaling.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <numeric>
#include <set>
#include <string>
#include <vector>

#include "model/traces/shuffle.hpp"

namespace meseta {
namespace {

// Job i comes at second 10 i, and has i + 1 tasks.
std::vector<TraceJob> numbered_jobs(std::uint32_t count) {
  std::vector<TraceJob> jobs;
  for (std::uint32_t i = 0; i < count; ++i) {
    jobs.push_back({.name = std::to_string(i),
                    .submit = seconds(10) * i,
                    .tasks = i + 1,
                    .deadline = seconds(10) * i + seconds(3)});
  }
  return jobs;
}

std::vector<TraceJob> all_scaled(const std::vector<TraceJob>& jobs, const Scaling& scaling,
                                 std::uint64_t seed = 1) {
  std::vector<std::uint32_t> all(jobs.size());
  std::iota(all.begin(), all.end(), 0);
  return scaled_jobs(jobs, all, scaling, Choices(seed));
}

TEST(Shuffle, EachNumberHasItsOwnPlace) {
  for (const std::uint32_t count : {1U, 2U, 63U, 64U, 65U, 1000U}) {
    const Shuffle shuffle(count, Choices(count), Site("test"), 0);
    std::set<std::uint32_t> places;
    for (std::uint32_t i = 0; i < count; ++i) places.insert(shuffle.place_of(i));
    EXPECT_EQ(places.size(), count);
    EXPECT_EQ(*places.rbegin(), count - 1);
  }
}

TEST(Shuffle, AllOrdersAreEquallyLikely) {
  std::map<std::vector<std::uint32_t>, int> orders;
  for (std::uint64_t seed = 0; seed < 24'000; ++seed) {
    const Shuffle shuffle(4, Choices(seed), Site("test"), 0);
    ++orders[{shuffle.place_of(0), shuffle.place_of(1), shuffle.place_of(2)}];
  }
  EXPECT_EQ(orders.size(), 24);
  for (const auto& [order, times] : orders) EXPECT_NEAR(times, 1000, 130);  // Four deviations.
}

TEST(Scaling, TheNumberOfJobsIsExactAndTheirTimeStays) {
  const auto jobs = numbered_jobs(200);
  for (const auto& [scale, count] :
       std::map<std::int64_t, std::size_t>{{1, 1}, {500, 100}, {1300, 260}, {2305, 461}}) {
    const auto made = all_scaled(jobs, {.scale_milli = scale});
    ASSERT_EQ(made.size(), count);
    std::set<std::string> names;
    std::uint64_t tasks = 0;
    for (const TraceJob& job : made) {
      const TraceJob& recorded = jobs[job.tasks - 1];
      EXPECT_TRUE(names.insert(job.name).second) << job.name;
      EXPECT_GE(job.submit, recorded.submit);
      EXPECT_LE(job.submit, recorded.submit + seconds(job.name == recorded.name ? 0 : 10));
      EXPECT_EQ(job.deadline, job.submit + seconds(3));
      tasks += job.tasks;
    }
    EXPECT_LE(tasks, tasks_max(jobs, count));
    EXPECT_TRUE(std::is_sorted(made.begin(), made.end(),
                               [](auto& a, auto& b) { return a.submit < b.submit; }));
  }
  EXPECT_EQ(tasks_max(numbered_jobs(3), 4), 1 + 2 + 3 + 3);
}

TEST(Scaling, TheSeedChoosesTheJobs) {
  const auto jobs = numbered_jobs(50);
  EXPECT_EQ(all_scaled(jobs, {}), jobs);
  EXPECT_EQ(all_scaled(jobs, {.scale_milli = 1300}, 1), all_scaled(jobs, {.scale_milli = 1300}, 1));
  EXPECT_NE(all_scaled(jobs, {.scale_milli = 1300}, 1), all_scaled(jobs, {.scale_milli = 1300}, 2));
}

TEST(Scaling, ASelectionGetsItsPartOfTheWholeTrace) {
  const auto jobs = numbered_jobs(50);
  const Scaling scaling{.scale_milli = 1500, .shuffled = true};
  auto expected = all_scaled(jobs, scaling);
  std::erase_if(expected, [](const TraceJob& job) { return job.tasks > 4; });

  EXPECT_EQ(scaled_jobs(jobs, std::vector<std::uint32_t>{0, 1, 2, 3}, scaling, Choices(1)),
            expected);
}

TEST(Scaling, ShuffledJobsTradeTheirTimesExceptThoseThatNameAnAgent) {
  auto jobs = numbered_jobs(50);
  jobs[7].agent = "host";
  const auto made = all_scaled(jobs, {.shuffled = true});

  ASSERT_EQ(made.size(), jobs.size());
  int moved = 0;
  for (std::size_t i = 0; i < made.size(); ++i) {
    EXPECT_EQ(made[i].submit, jobs[i].submit);
    moved += made[i].name != jobs[i].name ? 1 : 0;
  }
  EXPECT_GT(moved, 40);
  EXPECT_EQ(made[7], jobs[7]);
}

TEST(Scaling, JobsOfTheSameTimeAreShuffledToo) {
  auto jobs = numbered_jobs(50);
  for (TraceJob& job : jobs) submit_at(job, {});
  const auto made = all_scaled(jobs, {.shuffled = true});

  EXPECT_NE(made, jobs);
  EXPECT_TRUE(std::is_permutation(made.begin(), made.end(), jobs.begin(), jobs.end()));
}

TEST(Scaling, ACopyNamesNoAgent) {
  const auto made = all_scaled({{.name = "web", .agent = "host"}}, {.scale_milli = 2000});

  EXPECT_EQ(made, (std::vector<TraceJob>{{.name = "web", .agent = "host"}, {.name = "web+1"}}));
}

TEST(Scaling, ACopyKeepsTheNeedsAndLinksOfItsJobButNoRecordedWait) {
  const TraceJob first{
      .name = "a", .rules = "web", .resources = "fpga:1", .recorded_wait = seconds(3)};
  const std::vector<TraceJob> jobs = {first, {.name = "b", .after = {0}}};

  const std::vector<TraceJob> expected = {first,
                                          jobs[1],
                                          {.name = "a+1", .rules = "web", .resources = "fpga:1"},
                                          {.name = "b+1", .after = {2}}};
  EXPECT_EQ(scaled_workflows(jobs, {.scale_milli = 2000}, Choices(1)).jobs, expected);
}

}  // namespace
}  // namespace meseta
