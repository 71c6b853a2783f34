// Simulated frameworks obey placement rules, whichever way they get their offers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <string>
#include <vector>

#include "backends/sim/world.hpp"
#include "model/reader/reader.hpp"
#include "planning/run/tally.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::rules_in_runs_test {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;

class Watch final : public Census, public Checker {
 public:
  Watch() : Census(2) {}
  void launched(const Run& run, Time now) override {
    starts[run.task.name.str()] = now.ns / seconds(100).ns;
    most[run.place] = std::max(most[run.place], ++running_[run.place]);
  }
  void gone(const Run& run, Time) override { --running_[run.place]; }

  std::map<std::string, std::int64_t> starts;  // In hundreds of seconds.
  std::map<Place, int> most;
  std::vector<std::string> reasons;

 private:
  void on_wait(const Wait& wait) override {
    reasons.push_back(planning::main_reason(wait.obstacles));
  }

  std::map<Place, int> running_;
};

class RulesInRuns : public ::testing::Test {
 protected:
  // A row has name, cpus, tasks, submit, duration, agent, priority and rules.
  Result<Scenario> read(const std::string& rows) {
    testing::MemoryFiles files(std::map<std::string, std::string>{
        {"t.csv", "name,cpus,tasks,submit,duration,agent,priority,rules,mem\n" + rows}});
    return parse_scenario(R"(
name: s
duration: 1h
cluster:
  - {name: a, count: 2, resources: "cpus:8;mem:8192", domain: eu/a}
  - {name: b, count: 1, resources: "cpus:8;mem:8192", domain: eu/b}
  - {name: tainted, count: 1, resources: "cpus:8;mem:8192", domain: eu/b, taints: [t]}
  - {name: closed, count: 1, resources: "cpus:8;mem:8192", domain: eu/b, cordoned: true}
rules:
  - {name: apart, labels: {app: x}, anti_affinity: [{tasks: [app == x]}]}
  - {name: alone, anti_affinity: [{per: hostname}]}
  - {name: even, labels: {app: y}, spread: [{tasks: [app == y], per: zone}]}
  - {name: zoned, labels: {app: z}, anti_affinity: [{tasks: [app == z], per: zone}]}
  - {name: in-b, constraints: [zone == b]}
  - {name: polite, preempts: false}
  - {name: each, every_agent: true}
traces: [{format: tasks, jobs: t.csv, priorities: true}]
policy: {quotas: [{role: r, priority_max: 9}]}
frameworks: [{name: f, role: r, trace: {start: apart}}]
)" + more_,
                          "s.yaml", settings_, files, &warnings_);
  }

  // The most tasks that each agent had at a time, of those that had any.
  std::vector<int> run(const std::string& rows) {
    const Result<Scenario> scenario = read(rows);
    EXPECT_TRUE(scenario) << scenario.error().message;
    if (!scenario) return {};
    World world(*scenario, watch_, {.assembled = true, .checker = &watch_});
    world.run();
    EXPECT_THAT(world.violations(), ElementsAre());
    std::vector<int> most;
    most.reserve(watch_.most.size());
    for (const auto& [place, tasks] : watch_.most) most.push_back(tasks);
    return most;
  }

  std::string more_;  // Further lines of the scenario.
  std::vector<std::string> settings_;
  std::vector<std::string> warnings_;
  Watch watch_;
};

class EachWay : public RulesInRuns, public ::testing::WithParamInterface<std::string> {
 protected:
  EachWay() { settings_ = {"frameworks.f." + GetParam()}; }
};
INSTANTIATE_TEST_SUITE_P(RulesInRuns, EachWay,
                         ::testing::Values("placement=first_fit", "placement=best_fit",
                                           "offers=on_demand", "trace.start=easy",
                                           "trace.start=fcfs"));

TEST_P(EachWay, ATeamRunsNoMoreAtATimeThanItsLimit) {
  settings_.insert(settings_.end(), {"frameworks.f.principal=ann",
                                     "policy.teams=[{principal: ann, limits: 'cpus:2'}]"});
  run("j,1,2,0,100,,0,,1\nk,1,2,0,100,,0,,1\n");
  std::map<std::int64_t, int> at_once;
  for (const auto& [name, start] : watch_.starts) ++at_once[start];
  EXPECT_EQ(at_once, (std::map<std::int64_t, int>{{0, 2}, {1, 2}}));
}

TEST_P(EachWay, TasksThatShunEachOtherTakeTurnsOnTheOpenAgents) {
  EXPECT_THAT(run("j,1,3,0,100,,0,apart,1\nk,1,3,0,100,,0,apart,1\n"), ElementsAre(1, 1, 1));
  EXPECT_EQ(watch_.total().finished, 6);
}

TEST_P(EachWay, ASpreadFillsTheSmallZoneAsMuchAsTheLarge) {
  EXPECT_EQ(run("j,1,14,0,900,,0,even,1\n").back(), 7);
  EXPECT_EQ(watch_.total().finished, 14);
}

TEST_P(EachWay, AnAgentTakesNoMoreTasksThanItsLimit) {
  settings_.emplace_back("cluster.b.tasks_max=2");
  EXPECT_THAT(run("j,1,2,0,100,,0,in-b,1\nk,1,2,0,100,,0,in-b,1\n"), ElementsAre(2));
  EXPECT_EQ(watch_.total().finished, 4);
}

TEST_F(RulesInRuns, AWaitNamesTheRuleAsItsReason) {
  run("j,1,4,0,100,,0,apart,1\n");
  EXPECT_THAT(watch_.reasons, Contains("rule"));
}

TEST_F(RulesInRuns, OnlyAShortJobPassesOneThatWaitsForWholeAgents) {
  settings_ = {"frameworks.f.trace.start=easy"};
  run("first,1,1,0,500,,0,,1\nwhole,1,3,10,100,,0,alone,1\nlong,1,1,20,900,,0,,1\nshort,1,1,30,100,"
      ",0,,1\n");
  EXPECT_EQ(watch_.starts.at("short"), 0);
  EXPECT_EQ(watch_.starts.at("long"), 6);
}

TEST_F(RulesInRuns, TasksAreEndedOnlyWhereAndIfTheRulesLetTheirSuccessorRun) {
  settings_ = {"frameworks.f.offers=on_demand", "policy.preemption=true"};
  run("low,8,3,0,2000,,0,,1\nhigh,8,1,300,100,,5,in-b,1\nlater,8,1,700,100,,5,polite,1\n");
  EXPECT_EQ(watch_.starts.at("high"), 3);
  EXPECT_EQ(watch_.starts.at("later"), 20);
  EXPECT_EQ(watch_.total().submitted, 6);  // One victim runs again.
}

TEST_F(RulesInRuns, NoTaskEndsInVainWhereAgentsAreTooManyToName) {
  settings_ = {"frameworks.f.offers=on_demand", "policy.preemption=true",
               "frameworks.f.grace=30s",        "cluster.a.count=599",
               "cluster.tainted.count=300",     "duration=4m"};
  run("low,8,600,0,2000,,0,,1\nhigh,8,5,100,2000,,5,,1\n");
  EXPECT_EQ(watch_.total().submitted, 610);
}

TEST_F(RulesInRuns, AParallelJobEndsOnlyTasksWhoseRoomItCanUse) {
  settings_ = {"frameworks.f.offers=on_demand", "policy.preemption=true",
               "frameworks.f.trace.start=fcfs"};
  run("a,8,1,0,2000,,0,,1\nb,8,1,0,2000,,0,,1\nc,8,1,0,2000,,0,,1\n"
      "high,1,2,300,100,,5,zoned,1\nlater,8,1,700,100,,5,polite,1\n");
  EXPECT_EQ(watch_.starts.at("high.1"), 3);
  EXPECT_EQ(watch_.starts.at("later"), 20);
  EXPECT_EQ(watch_.total().submitted, 8);
}

TEST_F(RulesInRuns, AQuotaLimitIsNotSpentOnForbiddenAgents) {
  settings_ = {"policy.quotas=[{role: r, limits: 'cpus:8'}]", "frameworks.f.trace.start=easy",
               "cluster.b.resources=cpus:9;mem:9000"};
  run("j,4,2,0,100,,0,in-b,1\n");
  EXPECT_EQ(watch_.starts.at("j.0"), 0);
}

TEST_F(RulesInRuns, JobsPassTogetherOneThatTheRulesNeverAllow) {
  settings_ = {"frameworks.f.trace.start=fcfs"};
  run("never,1,3,0,100,,0,zoned,1\nj,1,1,10,500,,0,,1\nk,1,1,700,500,,0,,1\n");
  EXPECT_EQ(watch_.starts.at("k"), 7);
}

TEST_F(RulesInRuns, ServicesKeepToOpenAgentsAndTheirLimits) {
  more_ = "services: [{name: web, instances: 9, command: x}]";
  settings_ = {"cluster.a.tasks_max=2", "cluster.b.tasks_max=2"};
  EXPECT_THAT(run("j,1,1,100,100,,0,,1\n"), ElementsAre(2, 2, 2));
  EXPECT_FALSE(watch_.starts.contains("j"));
}

TEST_F(RulesInRuns, ServicesSeeLabelsAndOthersSeeServices) {
  more_ = "services: [{name: web, instances: all, command: x, constraints: [disk == ssd]}]";
  settings_ = {"cluster.b.labels={disk: ssd}", "cluster.tainted.labels={disk: ssd}",
               "rules.polite.affinity=[{tasks: [service == web]}]"};
  EXPECT_THAT(run("j,1,2,0,100,,0,polite,1\n"), ElementsAre(3));
}

TEST_F(RulesInRuns, AServiceEndsATaskOnlyOnAnAgentWithItsLabel) {
  more_ =
      "services: [{name: web, command: x, role: r, priority: 5, constraints: [disk], depends_on: "
      "[first]}]\n"
      "jobs: [{name: first, command: x, role: r, priority: 5, constraints: [small], resources: "
      "'cpus:1;mem:64'}]";
  settings_ = {"cluster.b.labels={disk: ssd}",     "policy.preemption=true",
               "frameworks.f.offers=on_demand",    "cluster.closed.cordoned=false",
               "cluster.closed.labels={small: x}", "cluster.closed.resources=cpus:2;mem:1024"};
  run("low,8,3,0,9000,,0,,1\n");
  EXPECT_EQ(watch_.starts.size(), 6);  // The service is updated once.
  EXPECT_EQ(watch_.of(0).submitted, 4);
}

TEST_F(RulesInRuns, TwoServicesWithOneSetForEveryAgentAreTold) {
  settings_ = {
      "frameworks=[{name: d, count: 2, rules: each, service: {instances: 9, task: {resources: "
      "'cpus:1'}}}]"};
  EXPECT_TRUE(read("j,1,1,0,1,,0,,1\n"));
  EXPECT_THAT(warnings_, Contains(HasSubstr("several services use the rule set 'each'")));
}

TEST_F(RulesInRuns, TasksOfEveryAgentComeAndGoWithAgents) {
  EXPECT_THAT(run("d,1,1,0,100,a-0000,0,each,1\ne,1,1,0,100,gone,0,each,1\n"),
              ElementsAre(1, 1, 1));
  EXPECT_EQ(watch_.total().submitted, 3);
}

TEST_F(RulesInRuns, AHistoryKeepsTheRules) {
  const Scenario scenario = read("j,1,4,0,100,,0,apart,1\n").value();
  EXPECT_TRUE(decode_scenario(encode_scenario(scenario), kEncoding) == scenario);
}

TEST_F(RulesInRuns, MistypedNamesAreTold) {
  EXPECT_THAT(read("j,1,1,0,1,,0,appart,1\n").error().message,
              HasSubstr("there is no rule set 'appart'"));
  settings_ = {"rules.alone.anti_affinity=[{per: rak}]"};
  EXPECT_TRUE(read("j,1,1,0,1,,0,,1\n"));
  EXPECT_THAT(warnings_, Contains(HasSubstr("no agent has the property 'rak'")));
}

}  // namespace
}  // namespace meseta::rules_in_runs_test
