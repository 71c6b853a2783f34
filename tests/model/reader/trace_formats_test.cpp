// The formats Batsim, Google, Azure and Philly, and the fields that all formats have.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"
#include "tests/model/traces/mangler.hpp"
#include "tests/model/traces/sample_file.hpp"

namespace meseta {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;

struct Formatted {
  Scenario scenario;
  std::vector<TraceJob> jobs;  // The jobs that the framework selects.
  std::vector<std::string> warnings;
  std::string error;
};

// A scenario of one framework that runs the trace, whose file is `f`.
Formatted formatted(const std::string& trace, const std::string& content,
                    const std::string& select = "") {
  testing::MemoryFiles files(std::map<std::string, std::string>{{"f", content}});
  Formatted made;
  const auto scenario = parse_scenario(
      "name: s\nduration: 1h\ncluster: [{name: a, count: 1, resources: \"cpus:4;mem:9999\"}]\n"
      "traces: [{format: " +
          trace + "}]\nframeworks: [{name: w, trace: {select: {" + select + "}}}]\n",
      "s", {}, files, &made.warnings);
  if (!scenario) return {.error = scenario.error().message};
  made.scenario = *scenario;
  for (const std::uint32_t job : scenario->frameworks[0].trace->jobs) {
    made.jobs.push_back(scenario->traces[0].jobs[job]);
  }
  return made;
}

// A job of four hosts of 2 Gflop/s with the profile `p`.
Formatted batsim_job(const std::string& profiles, const std::string& more = "") {
  return formatted(
      "batsim, jobs: f, gflops_per_processor: 2",
      R"({"jobs": [{"id": "w/1", "subtime": 1.5, "res": 4, "profile": "p")" + more + "}],\n" +
          R"("profiles": {"d": {"type": "delay", "delay": 10}, "io": {"type": "smpi"},)" + "\n" +
          profiles + "}}");
}

TEST(Batsim, AJobIsStoppedAtItsWalltime) {
  const std::string profile = R"("p": {"type": "DelayProfile", "delay": 20.25})";
  TraceJob job{.name = "w_1",
               .submit = milliseconds(1500),
               .tasks = 4,
               .cpus_milli = 1000,
               .mem_mib = 1024,
               .duration = milliseconds(20'250)};
  EXPECT_THAT(batsim_job(profile, R"(, "walltime": -1)").jobs, ElementsAre(job));
  job.estimate = job.duration;
  EXPECT_THAT(batsim_job(profile, R"(, "walltime": 20.25)").jobs, ElementsAre(job));
  job.estimate = job.duration = seconds(7);
  job.outcome = TraceOutcome::Failed;
  EXPECT_THAT(batsim_job(profile, R"(, "walltime": 7)").jobs, ElementsAre(job));
}

TEST(Batsim, TheProfileSaysHowLongAJobRuns) {
  for (
      const auto& [profile, runs] : std::map<std::string, int>{
          {R"("type": "parallel_homogeneous", "cpu": 16e9, "com": 0)", 8},
          {R"("type": "parallel_homogeneous_total", "cpu": 16e9)", 2},
          {R"("type": "ParallelTaskHomogeneousProfile", "cpu": 16e9, "generation_strategy": "DefinedAmountsSpreadUniformly")",
           2},
          {R"("type": "parallel", "cpu": [2e9, 6e9, 0, 0])", 3},
          {R"("type": "composed", "seq": ["d", "d"], "repeat": 3)", 60}}) {
    const Formatted made = batsim_job("\"p\": {" + profile + "}");
    ASSERT_EQ(made.jobs.size(), 1) << made.error;
    EXPECT_EQ(made.jobs[0].duration, seconds(runs)) << profile;
    EXPECT_THAT(made.warnings, ElementsAre());
  }
  const Formatted failing = batsim_job(
      R"("p": {"type": "composed", "seq": ["d", "x", "d"], "repeat": 3}, "x": {"type": "ptask", "com": [5], "ret": 1})");
  ASSERT_EQ(failing.jobs.size(), 1) << failing.error;
  EXPECT_EQ(failing.jobs[0].duration, seconds(10));
  EXPECT_EQ(failing.jobs[0].outcome, TraceOutcome::Failed);
  EXPECT_THAT(
      failing.warnings,
      ElementsAre("f: communication time is ignored; profiles with communication: 1, such as 'x'"));
}

TEST(Batsim, ErrorsNameThePlaceOfTheJobOrProfile) {
  for (const auto& [profiles, error] : std::map<std::string, std::string>{
           {R"("q": {})", "f:1:11: there is no profile 'p'"},
           {R"("p": {"type": "composed", "seq": ["io"]})",
            "f:2:57: type is 'smpi'; expected a delay"},
           {R"("p": {"type": "composed", "seq": ["p"]})", "f:3:6: the sequence contains itself"},
           {R"("p": {"type": "composed", "seq": ["d"], "repeat": 2e9})",
            "f:1:11: the job runs for more than ten years"},
           {R"("p": {"type": "delay", "delay": -1})",
            "f:3:6: delay is '-1'; expected a number from 0"},
           {R"("p": {"type": "delay" "delay": 1})", "f:3:6: invalid JSON"},
           {R"("p": {"a": )" + std::string(40, '[') + std::string(40, ']') + "}",
            "f:3:6: the record is nested too deeply"},
           {R"("p": [[{)", "f:2:13: invalid JSON: this value is not closed"}}) {
    EXPECT_THAT(batsim_job(profiles).error, HasSubstr(error));
  }
  EXPECT_THAT(formatted("batsim, jobs: f", testing::sample("batsim_workload.json")).error,
              HasSubstr("such as gflops_per_processor: 1"));
}

// An event of instance 5-`index` at a second of the trace.
std::string google_event(int index, std::int64_t second, int type, const std::string& more = "") {
  return R"({"time":")" + std::to_string((600 + second) * 1'000'000) + R"(","type":")" +
         std::to_string(type) + R"(","collection_id":"5","instance_index":")" +
         std::to_string(index) + "\"" + more + "}\n";
}

TEST(Google, AnInstanceRunsAsLongAsAllItsRuns) {
  const std::string small =
      R"(,"priority":"119","resource_request":{"cpus":0.25,"memory":1.25E-1})";
  const std::string large = R"(,"priority":120,"resource_request":{"cpus":0.5,"memory":0})";
  const std::string events =
      google_event(0, 100, 5) + google_event(0, 50, 3, large) + google_event(0, 50, 0) +
      google_event(0, 50, 4) + google_event(0, 20, 3) +
      google_event(0, 10, 0, small) +                               // Evicted, and fails.
      google_event(1, -600, 0, large) + google_event(1, -600, 3) +  // Runs all the time.
      google_event(2, 30, 0, large) + google_event(2, 40, 7) +      // Never runs.
      google_event(3, 0, 0, small + R"(,"alloc_collection_id":"9")") + google_event(4, 200, 0) +
      R"({"time":"9223372036854775807","type":"KILL","collection_id":5,"instance_index":1})";
  const std::string trace = "google, jobs: f, machine_cpus: 8, machine_mem: 1024";
  const Formatted made = formatted(trace, events);

  const TraceJob evicted{.name = "5-0",
                         .submit = seconds(10),
                         .cpus_milli = 2000,
                         .mem_mib = 128,
                         .duration = seconds(80),
                         .outcome = TraceOutcome::Failed,
                         .recorded_wait = seconds(10)};
  EXPECT_THAT(
      made.jobs,
      ElementsAre(
          TraceJob{.name = "5-1", .cpus_milli = 4000, .mem_mib = 1, .duration = seconds(200)},
          evicted,
          TraceJob{.name = "5-2",
                   .submit = seconds(30),
                   .cpus_milli = 4000,
                   .mem_mib = 1,
                   .duration = Duration{},
                   .deadline = seconds(40)}))
      << made.error;
  EXPECT_THAT(made.warnings, ElementsAre(HasSubstr("alloc instance: 1, such as '5-3'"),
                                         HasSubstr("resource_request: 1, such as '5-4'")));
  EXPECT_THAT(formatted(trace, events, "tier: mid").jobs, ElementsAre(evicted));
  EXPECT_EQ(formatted(trace, events, "tier: production, priority: 120").jobs.size(), 2);
  EXPECT_THAT(formatted(trace, events, "tier: mid, priority: 120").error,
              HasSubstr("priority '120' selects no job together with the other fields"));
}

TEST(Google, MachinesHaveTheirLargestCapacity) {
  const Formatted made =
      formatted("google, nodes: f", R"([{"machine_id":"7","capacity":{"cpus":0.5,"memory":0.25}},
      {"machine_id":"7","capacity":{"cpus":0.25,"memory":0.5}}, {"machine_id":"8"}])");

  ASSERT_EQ(made.scenario.cluster.size(), 2) << made.error;
  EXPECT_EQ(made.scenario.cluster[1].resources, "cpus:32;mem:131072");
  EXPECT_THAT(made.scenario.cluster[1].agent_names, ElementsAre("7"));
}

TEST(Google, AnotherTableIsRefused) {
  EXPECT_THAT(formatted("google, jobs: f", testing::sample("google_machine_events.json")).error,
              HasSubstr("f:1:1: collection_id is missing"));
  EXPECT_THAT(formatted("google, nodes: f", "{\"machine_id\": 1}").error,
              HasSubstr("expected a machine_events table"));
  EXPECT_EQ(formatted("google, jobs: f", "0,,3418309,0\n").error,
            "f:1:1: found '0'; expected a JSON object");
}

TEST(Azure, ARowIsAVirtualMachine) {
  const std::string rows = "x/XsOfHO4ocs" + std::string(52, 'V') +
                           ",s1,d,600,900,99.3,3.4,10.1,Unknown,>24,>64\n"
                           "b,s2,d,0,300,1,1,1,Interactive,1,1.75";
  const TraceJob small{.name = "b", .cpus_milli = 1000, .mem_mib = 1792, .duration = seconds(300)};
  const TraceJob large{.name = "x_XsOfHO4ocs",
                       .submit = seconds(600),
                       .cpus_milli = 30'000,
                       .mem_mib = 71'680,
                       .duration = seconds(300)};

  EXPECT_THAT(formatted("azure, jobs: f", rows).jobs, ElementsAre(small, large));
  EXPECT_THAT(
      formatted("azure, jobs: f", "a;b;c;d;e;f;g;h;i;j;k\r\n\r\nb;s2;d;0;300;1;1;1;I;1;1.75\r\n")
          .jobs,
      ElementsAre(small));
  EXPECT_THAT(formatted("azure, jobs: f", rows, "category: Unknown, subscription: s1").jobs,
              ElementsAre(large));
  EXPECT_THAT(formatted("azure, jobs: f", "b,s,d,600,300,1,1,1,I,1,2").error,
              HasSubstr("f:1:11: deleted is '300'; expected an integer from 600"));
  EXPECT_THAT(formatted("azure, jobs: f", "b,s,d,0,300,1,1,1,I,>8,2").error,
              HasSubstr("f:1:21: cores is '>8'"));
}

TEST(Philly, AJobHasATaskForEachMachineAndRunsAsLongAsItsAttempts) {
  const std::string log = R"([
    {"jobid": "a", "status": "Failed", "vc": "v", "user": "u", "submitted_time": "2016-02-28 23:00:10", "attempts": [
      {"start_time": "2016-02-28 23:00:10", "end_time": "2016-03-01 00:00:10", "detail": [{"gpus": ["0"]}]},
      {"start_time": "None", "end_time": "None", "detail": []},
      {"start_time": "2016-03-01 01:00:00", "end_time": "2016-03-01 02:00:00",
       "detail": [{"gpus": ["0", "1", "2", "3"]}, {"gpus": ["0", "1"]}]}]},
    {"jobid": "b", "status": "Pass", "submitted_time": "2016-02-28 23:00:00", "attempts": [
      {"start_time": "2016-03-01 01:59:00", "end_time": null, "detail": [{"gpus": ["0"]}, {"gpus": ["0"]}]}]},
    {"jobid": "c", "status": "Killed", "submitted_time": "2016-01-01 00:00:00", "attempts": []}])";
  const Formatted made = formatted("philly, jobs: f, cpus_per_processor: 3", log);

  const TraceJob twice{.name = "a",
                       .submit = seconds(10),
                       .tasks = 3,
                       .cpus_milli = 6000,
                       .mem_mib = 2048,
                       .cards = 2,
                       .card_milli = 1000,
                       .duration = hours(26),
                       .outcome = TraceOutcome::Failed,
                       .recorded_wait = Duration{}};
  EXPECT_THAT(made.jobs, ElementsAre(TraceJob{.name = "b",
                                              .tasks = 2,
                                              .cpus_milli = 3000,
                                              .mem_mib = 1024,
                                              .cards = 1,
                                              .card_milli = 1000,
                                              .duration = minutes(1),
                                              .recorded_wait = hours(26) + minutes(59)},
                                     twice))
      << made.error;
  EXPECT_THAT(made.warnings, ElementsAre(HasSubstr("GPUs and times: 1, such as 'c'")));
  EXPECT_THAT(formatted("philly, jobs: f, cpus_per_processor: 3", log, "vc: v, user: u").jobs,
              ElementsAre(twice));
  EXPECT_EQ(
      formatted("philly, jobs: f", R"({"jobid": "a", "submitted_time": "2017-02-29 00:00:00"})")
          .error,
      "f:1:1: submitted_time is '2017-02-29 00:00:00'; expected a time such as 2017-10-07 "
      "01:12:09");
}

TEST(Philly, TheMemoryOfACardIsItsModel) {
  const Formatted made = formatted("philly, nodes: f", "m31,8, 24GB\nm32,8,24 GB");

  ASSERT_EQ(made.scenario.cluster.size(), 2) << made.error;
  EXPECT_EQ(made.scenario.cluster[1].resources, "cpus:8;mem:8192;gpus:8");
  EXPECT_EQ(made.scenario.cluster[1].gpu_model, "24GB");
  EXPECT_THAT(made.scenario.cluster[1].agent_names, ElementsAre("m31", "m32"));
  EXPECT_EQ(formatted("philly, nodes: f",
                      "single GPU mem,note,machineId,number of GPUs\n24GB,,m31,8\n24GB,,m32,8")
                .scenario.cluster,
            made.scenario.cluster);
}

TEST(TraceFormats, ADamagedFileIsReadOrRefusedWithItsPlace) {
  for (const auto& [trace, name] : std::map<std::string, std::string>{
           {"batsim, jobs: f, gflops_per_processor: 1", "batsim_workload.json"},
           {"google, jobs: f", "google_instance_events.json"},
           {"google, nodes: f", "google_machine_events.json"},
           {"azure, jobs: f", "azure_vmtable.csv"},
           {"philly, jobs: f", "philly_job_log.json"},
           {"philly, nodes: f", "philly_machine_list.csv"}}) {
    const std::string good = testing::sample(name);
    testing::Mangler mangle(1);
    int refused = 0;
    for (std::uint64_t i = 0; i < 300; ++i) {
      const Formatted made = formatted(trace, mangle(good, i));
      if (made.error.empty()) continue;
      ++refused;
      ASSERT_TRUE(testing::has_place(made.error, "f")) << name << " " << i << ": " << made.error;
    }
    EXPECT_GT(refused, 100) << name;
    EXPECT_LT(refused, 300) << name;
    EXPECT_THAT(formatted(trace, "\n").error, HasSubstr("; expected")) << name;
  }
}

constexpr const char* kListedTasks =
    "name,cpus,mem,framework,agent,submit,tasks\np,1,1,web,a-0000,0,1\nq,1,1,db,b,1,50000\n";

TEST(TraceFormats, FieldsOfOtherFormatsAndSelectionsOfNothingAreRefused) {
  EXPECT_EQ(formatted("tasks, jobs: f", kListedTasks, "framework: web").jobs.size(), 1);
  EXPECT_THAT(formatted("tasks, jobs: f", kListedTasks, "framework: wep").error,
              HasSubstr("framework 'wep' selects no job (did you mean 'web'?)"));
  EXPECT_THAT(formatted("tasks, jobs: f", kListedTasks, "user: 1").error,
              HasSubstr("user does not apply to format tasks; expected framework"));
  EXPECT_THAT(formatted("tasks, nodes: f", kListedTasks).error,
              HasSubstr("nodes does not apply to format tasks; expected jobs"));
  EXPECT_THAT(formatted("tasks, jobs: f, machine_cpus: 8", kListedTasks).error,
              HasSubstr("expected this key only with a format such as google"));
  EXPECT_THAT(formatted("tasks", kListedTasks).error,
              HasSubstr("the trace has no file; expected jobs for format tasks"));
}

TEST(TraceFormats, AnAgentThatIsNotInTheClusterIsAWarning) {
  EXPECT_THAT(formatted("tasks, jobs: f", "name,cpus,mem,agent\np,1,1,a-0000\nq,1,1,b").warnings,
              ElementsAre(HasSubstr("the cluster has no such agent: 1, such as 'q' on 'b'")));
}

TEST(TraceFormats, LimitsHoldForScalesAndModels) {
  const auto error = [](const std::string& more, const std::string& rows = "") {
    return formatted("tasks, jobs: f, " + more, kListedTasks + rows).error;
  };
  EXPECT_EQ(error("scale: 0.001"), "");
  EXPECT_EQ(error("scale: 1000", "r,1,1,,,1,49999"), "");
  EXPECT_THAT(error("scale: 1000", "r,1,1,,,1,50000"),
              HasSubstr("the jobs can have 100001000 tasks"));
  EXPECT_THAT(error("scale: 1000.001"), HasSubstr("expected"));
  EXPECT_THAT(error("scale: 0"), HasSubstr("expected"));
  EXPECT_THAT(error("use: model, length: 1h"), HasSubstr("the jobs can have 180003600 tasks"));
  const std::string two = "name,cpus,mem,submit\np,1,1,0\nq,1,1,1\n";
  EXPECT_EQ(formatted("tasks, jobs: f, use: model, length: 5000000s", two).error, "");
  EXPECT_THAT(formatted("tasks, jobs: f, use: model, length: 5000001s", two).error,
              HasSubstr("more than 10000000 jobs; expected a smaller length"));
  EXPECT_THAT(error("length: 1h"), HasSubstr("expected use: model"));
  EXPECT_THAT(error("use: model, length: 1h, submit: at_start"), HasSubstr("no arrival rate"));
}

}  // namespace
}  // namespace meseta
