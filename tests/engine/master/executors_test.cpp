// Cases of executors that the transcripts do not contain.
#include "engine/event/maintenance_messages.hpp"
#include "engine/event/operator_calls.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta {
namespace {

struct MasterExecutors : testing::Test {
  MasterExecutors() {
    m.elect();
    agent = m.admit_agent(kAgent);
    FrameworkInfo info = framework_info();
    info.checkpoint = true;  // So that a lost launch is repeated.
    framework = m.admit_framework(kFramework, info);
  }
  [[nodiscard]] TaskInfo hosted(std::string_view name, ExecutorInfo executor) const {
    TaskInfo info = task_info(name, agent, "cpus:0.1;mem:32");
    info.executor = make_ref(std::move(executor));
    info.command = false;
    return info;
  }
  // The reason why the task is not launched. Empty if it is.
  std::string refused(const TaskInfo& info) {
    m.advance(seconds(1));
    const Offer offer = m.said<Offers>(kFramework).at(0).offers.at(0);
    m.say(kFramework, launch_on({offer.id}, {make_ref(info)}, Duration{}));
    const auto heard = m.heard(kFramework);
    return heard.empty() ? "" : heard[0].message.str();
  }

  MasterHarness m;
  AgentId agent;
  FrameworkId framework;
};

TEST_F(MasterExecutors, ATaskHasACommandOrAnExecutor) {
  TaskInfo info = hosted("a", {.name = Text("e")});
  info.command = true;
  EXPECT_EQ(refused(info), "Task has both a command and an executor; expected one");
  info.executor = {};
  info.command = false;
  EXPECT_EQ(refused(info), "Task has neither a command nor an executor; expected one");
}

TEST_F(MasterExecutors, AnExecutorCountsForItselfAndForEachTaskInTheDescriptionsOfItsAgent) {
  const std::size_t most = MasterOptions().described_bytes_per_agent_max;
  const ExecutorInfo executor{.name = Text("e"), .payload = Text(std::string(most / 8, 'x'))};
  for (const char* const name : {"1", "2", "3", "4", "5", "6", "7"}) {
    EXPECT_EQ(refused(hosted(name, executor)), "");
  }
  EXPECT_EQ(refused(hosted("8", executor)),
            "Tasks and executors of the agent would have descriptions of 150994944 bytes; expected "
            "at most 134217728");
}

TEST_F(MasterExecutors, OfSeveralMistakesTheFirstIsTold) {
  TaskInfo info = hosted("", {.name = Text("")});
  info.agent = {7, 99};
  info.kill_grace = seconds(-1);
  info.resources = {};
  info.command = true;
  EXPECT_EQ(refused(info), "Task id must not be empty");
  info.name = Text("a");
  EXPECT_EQ(refused(info), "Task is for agent " + to_string(info.agent) +
                               " but the offers are from " + to_string(agent));
  info.agent = agent;
  EXPECT_EQ(refused(info), "Task's kill grace period is -1s; expected 0 or more");
  info.kill_grace = {};
  EXPECT_EQ(refused(info), "Task uses no resources");
  info.resources = make_ref(resources("cpus:99"));
  EXPECT_EQ(refused(info), "Task has both a command and an executor; expected one");
  info.command = false;
  EXPECT_EQ(refused(info), "Executor id must not be empty");
  info.executor = make_ref(ExecutorInfo{.name = Text("e")});
  EXPECT_EQ(refused(info), "Task uses cpus:99 but only cpus:4;mem:4096 is left of the offers");
}

TEST_F(MasterExecutors, AnExecutorHasAGoodNameAndValidResourcesWithoutGpus) {
  EXPECT_EQ(refused(hosted("a", {.name = Text("")})), "Executor id must not be empty");
  EXPECT_EQ(refused(hosted("a", {.name = Text("e"), .resources = resources("gpus:1")})),
            "Executor uses gpus; expected only its tasks to use them");
  EXPECT_EQ(refused(hosted("a", {.name = Text("e"), .resources = resources("cpus:9")})),
            "Executor uses cpus:9 but only cpus:4;mem:4096 is left of the offers");
  EXPECT_EQ(refused(hosted("a", {.name = Text("e")})), "");
}

// An agent reports the end of a task only when it is stored, but that of its executor at once.
TEST_F(MasterExecutors, OneThatTheAgentNoLongerHasIsFreedThoughItsTaskIsReportedAsStaging) {
  const TaskInfo info = hosted("a", {.name = Text("e"), .resources = resources("cpus:1")});
  ASSERT_EQ(refused(info), "");

  m.close(kAgent);
  m.say(kAgain,
        RegisterAgent{agent, agent_info(), {{framework, make_ref(info), TaskState::Staging}}});

  EXPECT_EQ(m.said<ExecutorFailure>(kFramework).size(), 1);
  EXPECT_EQ(m.master().allocator()->free(agent), resources("cpus:3.9;mem:4064"));
}

TEST_F(MasterExecutors, ARepeatedLaunchMayNotStartOneAgainThatTheAgentHasListed) {
  const TaskInfo info = hosted("a", {.name = Text("e")});
  ASSERT_EQ(refused(info), "");

  m.close(kAgent);
  m.say(kAgain,
        RegisterAgent{
            .agent = agent, .info = agent_info(), .executors = {{framework, info.executor}}});

  EXPECT_FALSE(m.said<RunTask>(kAgain).at(0).new_executor);
}

TEST_F(MasterExecutors, OneWhoseLaunchIsRepeatedKeepsItsResources) {
  ASSERT_EQ(refused(hosted("a", {.name = Text("e"), .resources = resources("cpus:1")})), "");

  m.close(kAgent);
  m.say(kAgain, RegisterAgent{agent, agent_info()});

  EXPECT_TRUE(m.said<RunTask>(kAgain).at(0).new_executor);
  EXPECT_TRUE(m.said<ExecutorFailure>(kFramework).empty());
  EXPECT_EQ(m.master().allocator()->free(agent), resources("cpus:2.9;mem:4064"));
}

struct MasterExecutorLimit : testing::Test {
  MasterExecutorLimit() {
    m.elect();
    agent = m.admit_agent(kAgent);
    framework = m.admit_framework(kFramework);
  }
  std::vector<Offer> next_offers() {
    m.advance(seconds(2));
    const auto messages = m.said<Offers>(kFramework);
    return messages.empty() ? std::vector<Offer>() : messages.at(0).offers;
  }
  // Launches a task on the next offer. Without `executor` the task has a command.
  void launch(std::string_view name, std::string_view executor = {}) {
    TaskInfo info = task_info(name, agent, "cpus:0.1;mem:32");
    if (!executor.empty()) info.executor = make_ref(ExecutorInfo{.name = Text(executor)});
    info.command = executor.empty();
    const std::vector<Offer> offers = next_offers();
    ASSERT_EQ(offers.size(), 1) << name;
    m.say(kFramework, launch_on({offers[0].id}, {make_ref(std::move(info))}, Duration{}));
  }
  void reach_limit() {
    launch("a", "e");
    launch("b", "f");
  }
  template <class Call>
  void operate(Call call) {
    m.say(kOperator, std::move(call));
    m.store();
  }

  MasterHarness m{{.allocator = {.batch = std::nullopt}, .executors_per_agent_max = 2}};
  AgentId agent;
  FrameworkId framework;
};

TEST_F(MasterExecutorLimit, AnAgentAtTheLimitIsOfferedAgainWhenAnExecutorEnds) {
  reach_limit();
  EXPECT_TRUE(next_offers().empty());

  m.say(kAgent, ExitedExecutor{framework, Text("e")});
  EXPECT_EQ(next_offers().size(), 1);
}

TEST_F(MasterExecutorLimit, CommandsAndFurtherTasksOfAnExecutorDoNotCount) {
  launch("a", "e");
  launch("b", "e");
  launch("c");
  EXPECT_EQ(next_offers().size(), 1);
}

TEST_F(MasterExecutorLimit, TheLimitAndADeactivationDoNotCancelEachOther) {
  reach_limit();
  operate(DeactivateAgent{1, agent});
  operate(ReactivateAgent{2, agent});
  EXPECT_TRUE(next_offers().empty());

  operate(DeactivateAgent{3, agent});
  m.say(kAgent, ExitedExecutor{framework, Text("e")});
  EXPECT_TRUE(next_offers().empty());

  operate(ReactivateAgent{4, agent});
  EXPECT_EQ(next_offers().size(), 1);
}

TEST_F(MasterExecutorLimit, ExecutorsThatAnAgentReportsCount) {
  m.close(kAgent);
  m.say(kAgain,
        RegisterAgent{.agent = agent,
                      .info = agent_info(),
                      .executors = {{framework, make_ref(ExecutorInfo{.name = Text("e")})},
                                    {framework, make_ref(ExecutorInfo{.name = Text("f")})}}});
  EXPECT_TRUE(next_offers().empty());

  m.say(kAgain, ExitedExecutor{framework, Text("f")});
  EXPECT_EQ(next_offers().size(), 1);
}

TEST_F(MasterExecutorLimit, AnAgentAtTheLimitStillGetsInverseOffers) {
  reach_limit();
  const Machine machine{.hostname = Text("host"), .ip = {}};
  operate(UpdateMaintenance{1, {{{machine}, {.start = Stage::kBeginning + hours(1)}}}});
  m.run();
  EXPECT_EQ(m.said<InverseOffers>(kFramework).size(), 1);
}

TEST(MasterExecutorLimitOfZero, NoAgentIsOffered) {
  MasterHarness m({.allocator = {.batch = std::nullopt}, .executors_per_agent_max = 0});
  m.elect();
  m.admit_agent(kAgent);
  m.admit_framework(kFramework);
  EXPECT_TRUE(m.offers(kFramework).empty());
}

}  // namespace
}  // namespace meseta
