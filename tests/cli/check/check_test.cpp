// `meseta check`, as a user runs it.
#include <gtest/gtest.h>

#include <string>

#include "tests/cli/program.hpp"

namespace meseta::cli {
namespace {

// Five tasks of ten seconds. All faults are healed after a minute.
std::string checked_scenario(const std::string& more = "") {
  return R"(name: tiny
duration: 1m
cluster:
  - {name: rack, count: 2, resources: "cpus:4;mem:4096"}
frameworks:
  - name: web
    failover_timeout: 1h
    batch: {tasks: 5, task: {resources: "cpus:1;mem:100"}, duration: 10s}
)" + more;
}

TEST(Check, RunsEachSeedTwice) {
  const Scratch scratch;
  const Ran ran = meseta("check " + scratch.write("s.yaml", checked_scenario()) +
                         " --seeds 5..14 --faults none --json --out " + scratch.path("found"));
  EXPECT_EQ(ran.status, 0) << ran.out << ran.err;
  EXPECT_NE(ran.out.find("\"seeds\": 10,"), std::string::npos) << ran.out;
  EXPECT_NE(ran.out.find("\"failures\": []"), std::string::npos) << ran.out;
  EXPECT_FALSE(scratch.has("found"));
}

// The framework is cut off for good, so its view of its tasks stays wrong.
TEST(Check, ShrinksAFailingScenario) {
  const Scratch scratch;
  const std::string path = scratch.write("s.yaml", checked_scenario(R"(faults:
  - {at: 1s, kind: cut_off, framework: web}
  - {at: 5s, kind: crash, agents: rack, for: 5s}
  - {at: 9s, kind: crash, master: leader, for: 5s}
)"));
  const Ran ran =
      meseta("check " + path + " --seeds 7 --faults none --out " + scratch.path("found"));
  ASSERT_EQ(ran.status, 3) << ran.out << ran.err;
  ASSERT_TRUE(scratch.has("found/tiny-7.yaml")) << ran.out;
  const std::string smallest = scratch.read("found/tiny-7.yaml");
  EXPECT_NE(smallest.find("cut_off"), std::string::npos) << smallest;
  EXPECT_EQ(smallest.find("crash"), std::string::npos) << smallest;

  const Ran again = meseta("check " + scratch.path("found/tiny-7.yaml") +
                           " --seeds 7 --faults none --out " + scratch.path("again"));
  EXPECT_EQ(again.status, 3) << again.out << again.err;
}

// Four instances need both agents.
std::string service_scenario(const std::string& goals, const std::string& timeout = "1h") {
  return R"(name: tiny
duration: 5m
cluster: [{name: rack, count: 2, resources: "cpus:2;mem:4096"}]
frameworks:
  - {name: web, service: {instances: 4, task: {resources: "cpus:1;mem:64"}}, failover_timeout: )" +
         timeout + "}\ngoals: " + goals + "\n";
}

TEST(Check, JudgesGoalsOnPresentTasksAfterTheFaultsAndNamesTheOthers) {
  const Scratch scratch;
  const std::string check =
      "check --seeds 1..20 --faults lose,crash --out " + scratch.path("found") + " " +
      scratch.write("s.yaml", service_scenario("[tasks.running == 4 for web, tasks.lost == 0, "
                                               "tasks.pending == 9 from 1m]"));
  const Ran ran = meseta(check + " --junit " + scratch.path("junit.xml"));
  EXPECT_EQ(ran.status, 0) << ran.out << ran.err;
  EXPECT_NE(ran.out.find(R"(goals:
  tasks.running == 4 for web: judged after the faults healed
  tasks.lost == 0: not judged, because faults can permanently change the value that it measures
  tasks.pending == 9 from 1m: not judged, because it covers only part of the run
)"),
            std::string::npos)
      << ran.out;
  EXPECT_NE(scratch.read("junit.xml").find("tasks.lost == 0: not judged"), std::string::npos);
  EXPECT_NE(scratch.read("junit.xml").find("skipped=\"2\""), std::string::npos);
  const std::string json = meseta(check + " --json").out;
  EXPECT_NE(json.find("\"seeds_judged\": 20"), std::string::npos) << json;
  EXPECT_NE(json.find("\"seeds_judged\": 0"), std::string::npos) << json;
}

// With one agent less, or without the framework, the goal would be missed too.
TEST(Check, ShrinksOnlyTheFaultsOfAMissedGoal) {
  const Scratch scratch;
  const std::string path =
      scratch.write("s.yaml", service_scenario("[tasks.running == 5]") + R"(faults:
  - {at: 2m, kind: crash, master: leader, for: 5s}
)");
  const Ran ran =
      meseta("check " + path + " --seeds 1 --faults none --out " + scratch.path("found"));
  ASSERT_EQ(ran.status, 3) << ran.out << ran.err;
  EXPECT_NE(ran.out.find("the goal 'tasks.running == 5' is missed; the value is 4"),
            std::string::npos)
      << ran.out;
  const std::string smallest = scratch.read("found/tiny-1.yaml");
  EXPECT_NE(smallest.find("instances: 4"), std::string::npos) << smallest;
  EXPECT_NE(smallest.find("count: 2"), std::string::npos) << smallest;
  EXPECT_EQ(smallest.find("kind: crash"), std::string::npos) << smallest;
}

TEST(Check, NamesAGoalThatARemovedFrameworkCannotMeet) {
  const Scratch scratch;
  const std::string path =
      scratch.write("s.yaml", service_scenario("[tasks.running == 4]", "1s") +
                                  "faults: [{at: 1m, kind: crash, framework: web, for: 1m}]");
  const Ran ran = meseta("check " + path + " --seeds 1 --faults none --fail-fast");
  EXPECT_EQ(ran.status, 0) << ran.out << ran.err;
  EXPECT_NE(ran.out.find("== 4: not judged, because the master removed a framework"),
            std::string::npos)
      << ran.out;
}

TEST(Check, RefusesAMisspelledGoal) {
  const Scratch scratch;
  const Ran ran =
      meseta("check " + scratch.write("s.yaml", service_scenario("[task.running == 4]")));
  EXPECT_EQ(ran.status, 2) << ran.out;
  EXPECT_NE(ran.err.find("did you mean 'tasks.running'?"), std::string::npos) << ran.err;
}

TEST(Check, RefusesAGoalOnTheTasksOfASingleService) {
  const Scratch scratch;
  const Ran ran = meseta("check " + scratch.write("s.yaml", R"(duration: 1m
cluster: [{name: rack, count: 2, resources: "cpus:4;mem:4096"}]
services: [{name: web, command: run}]
goals: [tasks.running == 1 for web]
)"));
  EXPECT_EQ(ran.status, 2) << ran.out;
  EXPECT_NE(ran.err.find("'web' is a service"), std::string::npos) << ran.err;
}

TEST(Check, WritesTheHistoryOfOneSeed) {
  const Scratch scratch;
  const std::string check = "check " + scratch.write("s.yaml", checked_scenario()) + " --out " +
                            scratch.path("found") + " --history " + scratch.path("h.bin");
  ASSERT_EQ(meseta(check + " --seeds 3 --faults crash,cut_off").status, 0);
  const Ran replayed = meseta("replay --print " + scratch.path("h.bin"));
  EXPECT_EQ(replayed.status, 0) << replayed.err;
  EXPECT_NE(replayed.out.find("TASK_FINISHED"), std::string::npos);
  EXPECT_NE(meseta(check).err.find("needs a single seed"), std::string::npos);
}

// All masters are lost.
TEST(Check, RequiresALeaderInTheEnd) {
  const Scratch scratch;
  const std::string path =
      scratch.write("s.yaml", checked_scenario("faults: [{at: 0s, kind: lose, master: all}]\n"));
  const Ran ran = meseta("check " + path + " --seeds 1 --faults none --fail-fast");
  EXPECT_EQ(ran.status, 3);
  EXPECT_NE(ran.out.find("no master is the leader"), std::string::npos) << ran.out;
}

TEST(Check, StopsAtTheFirstFailureWithFailFast) {
  const Scratch scratch;
  const std::string path = scratch.write(
      "s.yaml", checked_scenario("faults: [{at: 1s, kind: cut_off, framework: web}]\n"));
  const Ran ran = meseta("check " + path + " --jobs 1 --faults none --fail-fast --json --out " +
                         scratch.path("found"));
  EXPECT_EQ(ran.status, 3) << ran.out << ran.err;
  EXPECT_NE(ran.out.find("\"seeds\": 1,"), std::string::npos) << ran.out;
  EXPECT_FALSE(scratch.has("found"));
}

TEST(Check, ListsFaultsAndProbesThatDidNotOccur) {
  const Scratch scratch;
  const Ran ran = meseta("check " + scratch.write("s.yaml", checked_scenario()) +
                         " --seeds 1 --require-coverage --out " + scratch.path("found"));
  EXPECT_EQ(ran.status, 4) << ran.out << ran.err;
  EXPECT_NE(ran.out.find("probes that were never reached: "), std::string::npos) << ran.out;
}

// The scenario has no GPU that could fail.
TEST(Check, GivesNoVerdictIfNoFaultStruck) {
  const Scratch scratch;
  const std::string check =
      "check " + scratch.write("s.yaml", checked_scenario()) + " --seeds 1 --faults fail_card";
  const Ran ran = meseta(check);
  EXPECT_EQ(ran.status, 2) << ran.out;
  EXPECT_NE(ran.err.find("no fault struck"), std::string::npos) << ran.err;
  EXPECT_EQ(meseta(check + " --require-coverage").status, 4);
}

TEST(Check, RefusesInvalidFlags) {
  const Scratch scratch;
  const std::string path = scratch.write("s.yaml", checked_scenario());
  const auto refusal = [&](const std::string& flags) {
    const Ran ran = meseta("check " + path + " " + flags);
    EXPECT_EQ(ran.status, 2) << flags;
    return ran.err;
  };
  EXPECT_EQ(refusal("--seeds 5..4"),
            "meseta: --seeds: '5..4': expected A..B with A not greater than B\n");
  EXPECT_EQ(refusal("--seeds 1-5"),
            "meseta: --seeds: '1-5': expected a seed such as 7, or a range such as 1..5\n");
  EXPECT_EQ(refusal("--seeds 18446744073709551615"),
            "meseta: --seeds: '18446744073709551615': expected a whole number from 0 to "
            "18446744073709551614\n");
  EXPECT_EQ(refusal("--for 0s"), "meseta: --for: '0s': expected a duration such as 30s or 10m\n");
  EXPECT_EQ(refusal("--jobs 0"), "meseta: --jobs: '0': expected a whole number from 1 to 1024\n");
  EXPECT_EQ(refusal("--jobs 1025"),
            "meseta: --jobs: '1025': expected a whole number from 1 to 1024\n");
  EXPECT_EQ(refusal("--faults crahs"),
            "meseta: --faults: unknown kind 'crahs'; did you mean 'crash'?\n");
  const std::string endless = scratch.write("e.yaml", small_scenario());
  EXPECT_NE(meseta("check " + endless).err.find("missing duration"), std::string::npos);
}

}  // namespace
}  // namespace meseta::cli
