#include "model/traces/swf.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdint>
#include <string>
#include <vector>

#include "tests/model/traces/sample_file.hpp"

namespace meseta {
namespace {

using ::testing::ElementsAre;

std::string swf_error(const std::string& text) {
  const auto jobs = parse_swf(text, "log.swf");
  return jobs ? "no error" : jobs.error().message;
}

TEST(Swf, AJobIsWhatItsRowSaysAndCommentsAreNone) {
  const auto jobs = parse_swf(
      "; Version: 2.2\n\n 7 100 5\t60 8 54.5 2048 4 3600 -1 1 3 2 -1 1 9 -1 -1 \n", "log.swf");

  ASSERT_TRUE(jobs) << jobs.error().message;
  EXPECT_THAT(*jobs, ElementsAre(SwfJob{.number = 7,
                                        .submit = 100,
                                        .wait = 5,
                                        .run_time = 60,
                                        .processors = 8,
                                        .memory_kb = 2048,
                                        .status = 1,
                                        .user = 3,
                                        .group = 2,
                                        .queue = 1,
                                        .partition = 9,
                                        .time_requested = 3600}));
}

TEST(Swf, PartsOfAJobArePassedOverSinceItIsAlsoToldAsAWhole) {
  const auto jobs = parse_swf(
      "1 0 0 60 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n1 0 0 20 1 -1 -1 1 -1 -1 2 1 1 1 1 1 -1 -1\n1 0 "
      "0 40 1 -1 -1 1 -1 -1 3 1 1 1 1 1 -1 -1\n",
      "log.swf");

  ASSERT_TRUE(jobs) << jobs.error().message;
  EXPECT_EQ(jobs->size(), 1);
}

TEST(Swf, AJobBecomesOneTaskPerProcessor) {
  const SwfJob job{.number = 7, .submit = 100, .run_time = 60, .processors = 8, .memory_kb = 1025};
  const TraceJob made = job_of(job, {.cpus_milli = 500, .mem_mib = 64});

  EXPECT_EQ(made, (TraceJob{.name = "7",
                            .submit = seconds(100),
                            .tasks = 8,
                            .cpus_milli = 500,
                            .mem_mib = 2,
                            .duration = seconds(60)}));
  EXPECT_EQ(job_of(SwfJob{}, {.mem_mib = 64}).mem_mib, 64);
}

TEST(Swf, AJobThatNeverRanIsWithdrawnWhenItWas) {
  const SwfJob job{.submit = 100, .wait = 5, .run_time = -1, .status = 5};
  EXPECT_EQ(job_of(job, {}).deadline, seconds(105));
  EXPECT_EQ(job_of(SwfJob{.run_time = 1, .status = 0}, {}).outcome, TraceOutcome::Failed);
}

TEST(Swf, AJobThatFailsWhenItIsSubmittedNeverRan) {
  EXPECT_EQ(job_of(SwfJob{.submit = 7, .wait = 0, .run_time = 0, .status = 0}, {}).deadline,
            seconds(7));
  EXPECT_FALSE(job_of(SwfJob{.wait = 5, .run_time = 0, .status = 0}, {}).deadline);
  EXPECT_FALSE(job_of(SwfJob{.wait = 0, .run_time = 0, .status = 1}, {}).deadline);
}

TEST(Swf, ErrorsNameRowAndColumn) {
  EXPECT_EQ(swf_error(";\n1 0 0 60\n"),
            "log.swf:2: the row has 4 fields; expected 18, or a comment that begins with ';'");
  EXPECT_EQ(swf_error("1 -5 0 60 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n"),
            "log.swf:1:3: submit time is '-5'; expected a number from 0 to 1000000000000");
  EXPECT_EQ(swf_error("1 0 0 60 1 1.x -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n"),
            "log.swf:1:12: cpu time is '1.x'; expected a number from -1 to 1000000000000");
  EXPECT_EQ(swf_error("1;0;0;60;1;-1;-1;1;-1;-1;1;anna;1;1;1;1;-1;-1;\n"),
            "log.swf:1:28: user is 'anna'; expected an integer from -1 to 1000000000000");
  EXPECT_EQ(swf_error("1 0 0 60 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n1 0 0 60 1 -1 -1 1 -1 -1 1 1 1 "
                      "1 1 1 -1 -1\n"),
            "log.swf:2:1: job number is '1', as in row 1; expected unique numbers");
}

TEST(Swf, ALogNeedsJobs) {
  for (const char* const text : {"", "; Version: 2.2\n", "\n\n"}) {
    EXPECT_EQ(swf_error(text),
              "log.swf:1: the log has no jobs; expected one row of 18 numbers per job");
  }
}

TEST(Swf, TimesMayHaveFractions) {
  const auto jobs = parse_swf(
      "2 1.75 0 1 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n1 1.5 0.25 6.609 1 -1 -1 1 -1 -1 1 1 1 1 1 1 "
      "-1 -1\n3 2 -0.0 -1 1 -1 -1 1 -1 -1 5 1 1 1 1 1 -1 -1\n",
      "log.swf");

  ASSERT_TRUE(jobs) << jobs.error().message;
  ASSERT_EQ(jobs->size(), 3);
  const TraceJob first = job_of(jobs->front(), {});
  EXPECT_EQ(first.name, "1");
  EXPECT_EQ(first.submit, milliseconds(1500));
  EXPECT_EQ(first.duration, milliseconds(6609));
  EXPECT_EQ(job_of(jobs->back(), {}).deadline, seconds(2));
}

TEST(Swf, TimesSince1970CountFromTheStartOfTheLog) {
  const std::string rows =
      "1 1700000000 5 600 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n2 1700000060 0 1 1 -1 -1 1 -1 -1 1 1 "
      "1 "
      "1 1 1 -1 -1\n";
  const auto submits = [&](const std::string& comment) {
    const auto jobs = parse_swf(comment + rows, "log.swf");
    std::vector<std::int64_t> times;
    for (const SwfJob& job : jobs.value_or(std::vector<SwfJob>())) times.push_back(job.submit);
    return times;
  };
  EXPECT_THAT(submits(""), ElementsAre(0, 60));
  EXPECT_THAT(submits("; UnixStartTime: 0\n"), ElementsAre(0, 60));
  EXPECT_THAT(submits("; UnixStartTime: 1699999990\n"), ElementsAre(10, 70));
  EXPECT_EQ(swf_error("7 0 0 1 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n" + rows),
            "log.swf:2: submit time is more than ten years after the start of the log; expected an "
            "earlier time");
}

TEST(Swf, AnUnknownRunTimeIsTheCpuTimeIfThereIsOne) {
  const auto jobs = parse_swf(
      "1 0 0 -1 4 1000.5 -1 4 -1 -1 1 1 1 1 1 1 -1 -1\n2 1 0 -1 4 -1 -1 4 -1 -1 1 1 1 1 1 1 -1 "
      "-1\n3 2 0 -1 4 -1 -1 4 -1 -1 5 1 1 1 1 1 -1 -1\n",
      "log.swf");

  ASSERT_TRUE(jobs) << jobs.error().message;
  ASSERT_EQ(jobs->size(), 3);
  EXPECT_EQ(job_of((*jobs)[0], {}).duration, milliseconds(1'000'500));
  EXPECT_FALSE(lacks_run_time((*jobs)[0]));
  EXPECT_TRUE(lacks_run_time((*jobs)[1]));
  EXPECT_FALSE(lacks_run_time((*jobs)[2]));  // It was cancelled before it ran.
}

TEST(Swf, PartsWithoutARowForTheWholeJobAreAddedUp) {
  const auto jobs = parse_swf(
      "1 9 5 100 4 -1 -1 4 -1 -1 2 1 1 1 1 1 -1 -1\n1 -1 7 50.5 4 -1 -1 4 -1 -1 4 1 1 1 1 1 -1 -1\n"
      "2 9 0 20 1 -1 -1 1 -1 -1 3 1 1 1 1 1 -1 -1\n2 9 0 60 1 -1 -1 1 -1 -1 1 1 1 1 1 1 -1 -1\n",
      "log.swf");

  ASSERT_TRUE(jobs) << jobs.error().message;
  ASSERT_EQ(jobs->size(), 2);
  EXPECT_EQ(job_of((*jobs)[0], {}).submit, seconds(9));
  EXPECT_EQ(job_of((*jobs)[0], {}).duration, milliseconds(150'500));
  EXPECT_EQ(job_of((*jobs)[0], {}).outcome, TraceOutcome::Failed);
  EXPECT_EQ((*jobs)[1].run_time, 60);
}

TEST(Swf, WhatIsIgnoredOrAssumedIsReportedOnce) {
  const auto log = read_swf(
      "1 0 0 60 1 -1 -1 1 -1 -1 143 1 1 1 1 1 -1 -1 17 nodeA\n2 0 0 60 -1 -1 -1 -1 -1 -1 -9 1 1 1 "
      "1 "
      "1 -1 -1 17 nodeA\n",
      "log.swf");

  ASSERT_TRUE(log) << log.error().message;
  EXPECT_THAT(
      log->warnings,
      ElementsAre(
          "log.swf:1: the row has more than 18 fields; the extra fields are ignored (rows like "
          "this: 2)",
          "log.swf:1: status 143 is not defined by the format; the job counts as failed (rows like "
          "this: 2)",
          "log.swf:2: the job has no processor count; it gets one processor (rows like this: 1)"));
  EXPECT_EQ(job_of(log->jobs[0], {}).outcome, TraceOutcome::Failed);
}

TEST(Swf, TheSampleIsValid) {
  const auto jobs = parse_swf(testing::sample("sample.swf"), "sample.swf");
  ASSERT_TRUE(jobs) << jobs.error().message;
  EXPECT_EQ(jobs->size(), 60);
}

}  // namespace
}  // namespace meseta
