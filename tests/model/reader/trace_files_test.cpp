// What a scenario makes of its trace files.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta {
namespace {

using ::testing::ElementsAre;
using ::testing::IsEmpty;
using testing::MemoryFiles;

constexpr const char* kPacking =
    "name,cpu_milli,memory_mib,num_gpu,gpu_milli\np,4000,8192,0,0\nq,2000,4096,1,500\n";
constexpr const char* kLog =
    "1 0 5 -1 4 -1 -1 4 900 2048 1 1 1 -1 1 1 -1 -1\n2 60 0 120 2 -1 -1 2 300 2048 1 2 1 -1 1 1 -1 "
    "-1\n";

struct Made {
  Result<Scenario> scenario;
  std::vector<std::string> warnings;

  [[nodiscard]] std::string error() const {
    return scenario ? "no error" : scenario.error().message;
  }
};

// A scenario of one framework that runs the trace.
Made read(const std::string& trace, const std::string& content, const std::string& select = "") {
  MemoryFiles files(std::map<std::string, std::string>{{"file", content}});
  Made made;
  made.scenario = parse_scenario(
      "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: \"cpus:4;mem:9999\"}]\n"
      "traces: [{" +
          trace + "}]\nframeworks: [{name: f, trace: {" + select + "}}]\n",
      "s.yaml", {}, files, &made.warnings);
  return made;
}

TEST(TraceFiles, PodsNeedNoTimesIfNoneAreUsed) {
  const Made made = read("format: openb, pods: file, submit: at_start, end: never", kPacking);

  ASSERT_TRUE(made.scenario) << made.error();
  EXPECT_EQ(made.scenario->traces[0].jobs.size(), 2);
  EXPECT_EQ(read("format: openb, pods: file, end: never", kPacking).error(),
            "file:1: there is no column 'creation_time'; expected "
            "name,cpu_milli,memory_mib,num_gpu,gpu_milli,creation_time");
  EXPECT_EQ(
      read("format: openb, pods: file, submit: at_start, end: never", kPacking, "select: {qos: LS}")
          .error(),
      "s.yaml:5:46: qos 'LS' selects no job; expected a list of pods with this column");
}

TEST(TraceFiles, CancelledAndRejectedJobsAreLeftOutAndCounted) {
  const Made made = read("format: swf, jobs: file",
                         "1 0 9 -1 1 -1 -1 1 60 -1 5 1 1 -1 -1 -1 -1 -1\n"
                         "2 0 0 0 1 -1 -1 1 60 -1 0 1 1 -1 -1 -1 -1 -1\n"
                         "3 0 0 9 1 -1 -1 1 60 -1 5 1 1 -1 -1 -1 -1 -1\n");

  ASSERT_TRUE(made.scenario) << made.error();
  EXPECT_EQ(made.scenario->traces[0].jobs.size(), 1);
  EXPECT_THAT(made.warnings, ElementsAre("file: left out jobs that never ran: 2, such as job 1"));
}

TEST(TraceFiles, JobsWithoutARunTimeAreLeftOutAndCounted) {
  const Made made = read("format: swf, jobs: file", kLog);
  const Made endless = read("format: swf, jobs: file, end: never", kLog);

  ASSERT_TRUE(made.scenario) << made.error();
  ASSERT_TRUE(endless.scenario) << endless.error();
  EXPECT_EQ(made.scenario->traces[0].jobs.size(), 1);
  EXPECT_THAT(
      made.warnings,
      ElementsAre("file: left out jobs that have neither run time nor CPU time: 1, such as job 1"));
  EXPECT_EQ(endless.scenario->traces[0].jobs.size(), 2);
  EXPECT_THAT(endless.warnings, IsEmpty());
  EXPECT_EQ(read("format: swf, jobs: file", std::string(kLog).substr(0, 47)).error(),
            "s.yaml:4:30: file has only jobs that have neither run time nor CPU time, such as job "
            "1; expected at least one job that ran, or end: never");
}

TEST(TraceFiles, WarningsHaveThePlaceInTheFile) {
  const Made made =
      read("format: swf, jobs: file", "1 0 5 1 4 -1 -1 4 9 -1 1 1 1 1 1 1 -1 -1 more");

  ASSERT_TRUE(made.scenario) << made.error();
  EXPECT_THAT(made.warnings, ElementsAre("file:1: the row has more than 18 fields; the extra "
                                         "fields are ignored (rows like this: 1)"));
}

TEST(TraceFiles, AFileWithoutJobsIsRefused) {
  EXPECT_EQ(read("format: swf, jobs: file", "; Version: 2.2\n").error(),
            "file:1: the log has no jobs; expected one row of 18 numbers per job");
  EXPECT_EQ(read("format: openb, pods: file, submit: at_start, end: never",
                 "name,cpu_milli,memory_mib,num_gpu,gpu_milli\n")
                .error(),
            "file:1: there are no rows after the header; expected at least one");
}

}  // namespace
}  // namespace meseta
