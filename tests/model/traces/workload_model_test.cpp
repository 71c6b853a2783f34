// What holds for every drawn workload. tests/clients/trace_test.py compares its statistics.
#include "model/traces/workload_model.hpp"

#include <gtest/gtest.h>

#include <numeric>
#include <set>
#include <string>
#include <vector>

namespace meseta {
namespace {

std::vector<TraceJob> modelled(const std::vector<TraceJob>& jobs,
                               const WorkloadModel::Options& options, std::uint64_t seed = 1) {
  std::vector<std::uint32_t> all(jobs.size());
  std::iota(all.begin(), all.end(), 0);
  return WorkloadModel(jobs, all).draw(options, Choices(seed));
}

// Ten days, with jobs in the first eight hours of each. Those of two tasks run for 1000 s or more,
// the others for less.
std::vector<TraceJob> office_jobs() {
  std::vector<TraceJob> jobs;
  for (std::int64_t i = 0; i < 480; ++i) {
    jobs.push_back({.name = std::to_string(i),
                    .submit = days(i / 48) + minutes(i % 48 * 10),
                    .tasks = i % 3 == 0 ? 2U : 1U,
                    .duration = seconds(i + (i % 3 == 0 ? 1000 : 0)),
                    .estimate = seconds(i + (i % 3 == 0 ? 1000 : 9))});
  }
  return jobs;
}

TEST(WorkloadModel, JobsComeOnlyInBusyHoursAndRunAsLongAsTheirSizeDid) {
  const auto made = modelled(office_jobs(), {.scale_milli = 1500, .length = days(40)});

  EXPECT_NEAR(static_cast<double>(made.size()), 48 * 40 * 1.5, 10);
  EXPECT_GT(made.back().submit, days(39));
  for (const TraceJob& job : made) {
    EXPECT_LE(job.submit % days(1), hours(8));
    EXPECT_EQ(job.duration >= seconds(1000), job.tasks == 2);
    EXPECT_LE(job.duration, job.estimate);
  }
}

TEST(WorkloadModel, DrawnJobsKeepTheirNeedsButNoRecordedWait) {
  std::vector<TraceJob> jobs = office_jobs();
  for (TraceJob& job : jobs) {
    job.rules = job.name;
    job.resources = "fpga:" + job.name;
    job.recorded_wait = seconds(1);
  }
  const auto made = modelled(jobs, {.scale_milli = 2500});

  ASSERT_EQ(made.size(), 1200);
  for (const TraceJob& job : made) {
    EXPECT_TRUE(job.name.starts_with(job.rules + '+'));
    EXPECT_EQ(job.resources, "fpga:" + job.rules);
    EXPECT_FALSE(job.recorded_wait);
  }
}

TEST(WorkloadModel, EachSeedDrawsOtherJobs) {
  EXPECT_EQ(modelled(office_jobs(), {}, 1), modelled(office_jobs(), {}, 1));
  EXPECT_NE(modelled(office_jobs(), {}, 1), modelled(office_jobs(), {}, 2));
}

TEST(WorkloadModel, JobsAtTheStartStayThereAndDoNotGrowWithTheLength) {
  std::vector<TraceJob> jobs(10, {.name = "old", .tasks = 7, .agent = "host"});
  for (int i = 1; i <= 10; ++i) jobs.push_back({.name = "new", .submit = minutes(i)});
  const auto made = modelled(jobs, {.scale_milli = 2000, .length = minutes(100)});

  ASSERT_EQ(made.size(), 20 + 200);
  for (std::size_t i = 0; i < made.size(); ++i) {
    EXPECT_EQ(made[i].tasks == 7, i < 20);
    EXPECT_EQ(made[i].submit == Duration{}, i < 20);
    EXPECT_EQ(made[i].agent, "");
  }
}

TEST(WorkloadModel, AnyTraceGivesOrderedJobsWithinTheLengthAndTheLimits) {
  const std::vector<Duration> times = {{},       nanoseconds(1), seconds(1),
                                       hours(1), days(2),        days(300)};
  for (std::uint64_t seed = 0; seed < 3000; ++seed) {
    SCOPED_TRACE(seed);
    std::uint64_t asked = 0;
    const auto below = [&](std::uint64_t bound) {
      return Choices(seed).below(bound, Site("test"), 0, asked++);
    };
    std::vector<TraceJob> jobs;
    Duration at;
    for (std::uint64_t i = 0, count = 1 + below(12); i < count; ++i) {
      at = at + times[below(times.size())];
      jobs.push_back({.name = std::to_string(i),
                      .submit = at,
                      .tasks = static_cast<std::uint32_t>(1 + below(2))});
      if (below(4) > 0) jobs.back().duration = times[below(times.size())];
    }
    WorkloadModel::Options options{.scale_milli = std::vector{1, 700, 1000, 9000}[below(4)]};
    if (below(2) == 0) options.length = std::vector{seconds(1), days(1), days(3650)}[below(3)];
    const std::uint64_t count = WorkloadModel::count_of(jobs, options);
    if (count > 500) continue;
    const auto made = modelled(jobs, options, seed);

    if (!options.length || at - jobs[0].submit < days(2)) {
      ASSERT_EQ(made.size(), count);
    }
    std::set<std::string> names;
    Duration last = jobs[0].submit;
    for (const TraceJob& job : made) {
      ASSERT_GE(job.submit, last);
      ASSERT_GE(job.duration.value_or(Duration{}), Duration{});
      ASSERT_TRUE(names.insert(job.name).second);
      last = job.submit;
    }
    ASSERT_LE(last - jobs[0].submit, options.length.value_or(at - jobs[0].submit));
  }
}

}  // namespace
}  // namespace meseta
