// The authorized calls of the master. tests/transcripts/master/authorization*.txt have examples.
#include "tests/builders/acls.hpp"
#include "tests/engine/master/harness.hpp"

namespace meseta {
namespace {

MasterOptions options(std::vector<Acl> list) {
  return {.allocator = {.batch = std::nullopt}, .acls = acls(std::move(list))};
}

// All calls of operators, each with an invalid argument. A denial does not reveal that.
TEST(MasterAuthorization, EachCallOfAnOperatorIsAskedAboutFirst) {
  std::vector<Acl> nobody;
  for (const Action action : {Action::UpdateWeights, Action::UpdateQuotas, Action::DeactivateAgents,
                              Action::UpdateMaintenanceSchedules, Action::StartMaintenances,
                              Action::StopMaintenances, Action::TeardownFrameworks}) {
    nobody.push_back({action, none(), any()});
  }
  MasterHarness m(options(nobody));
  m.elect();
  const auto denied = [&](auto call, std::string_view why) {
    m.say(kOperator, std::move(call));
    ASSERT_EQ(m.said<OperatorReply>(kOperator).size(), 1);
    EXPECT_TRUE(m.said<OperatorReply>(kOperator)[0].denied) << why;
    EXPECT_EQ(m.said<OperatorReply>(kOperator)[0].error.view(), why);
  };
  denied(UpdateWeights{1, {{Text("a"), 0}}}, "Not authorized to update the weight of role 'a'");
  denied(UpdateQuotas{2, {{Text("//"), {}, {}}}},
         "Not authorized to update the quota of role '//'");
  denied(UpdateRateLimits{3, {.soft_limit_percent = 101}}, "Not authorized to update rate limits");
  denied(UpdateWhitelist{4, std::vector<Text>{Text()}}, "Not authorized to update the whitelist");
  denied(UpdateMaintenance{5, {{}}}, "Not authorized to update the maintenance schedule");
  denied(StartMaintenance{6, {}}, "Not authorized to start maintenance");
  denied(StopMaintenance{7, {}}, "Not authorized to stop maintenance");
  denied(TeardownFramework{8, {7, 9}},
         "Not authorized to tear down framework " + to_string(FrameworkId{7, 9}));
  EXPECT_EQ(m.stats().refusals, 8);
}

// For example when the daemon has read a new whitelist.
TEST(MasterAuthorization, WhatAMastersOwnProcessSaysIsNotAskedAbout) {
  MasterHarness m(options({{Action::DeactivateAgents, none(), any()}}));
  m.elect();
  m.admit_agent(kAgent);
  m.report(UpdateWhitelist{.hostnames = std::vector<Text>{}});
  EXPECT_EQ(m.stats().refusals, 0);
  m.admit_framework(kFramework);
  EXPECT_TRUE(m.offers(kFramework).empty());
}

TEST(MasterAuthorization, AFrameworkWithoutPrincipalIsTornDownByWhoMayTearDownAll) {
  MasterHarness m(options({{Action::TeardownFrameworks, some({"one"}), some({"foo"})},
                           {Action::TeardownFrameworks, some({"all"}), any()},
                           {Action::TeardownFrameworks, none(), any()}}));
  m.elect();
  FrameworkInfo info = framework_info();
  info.principal = Text();
  const FrameworkId id = m.admit_framework(kFramework, info);
  m.say(kOperator, TeardownFramework{1, id, Text("one")});
  EXPECT_TRUE(m.said<OperatorReply>(kOperator).at(0).denied);
  m.say(kOperator, TeardownFramework{2, id, Text("all")});
  EXPECT_EQ(m.persisted<FrameworkRemoved>().size(), 1);
}

TEST(MasterAuthorization, TheUserOfATaskIsItsOwnElseItsExecutorsElseTheFrameworks) {
  MasterHarness m(
      options({{Action::RunTasks, any(), some({"own"})}, {Action::RunTasks, none(), any()}}));
  m.elect();
  const AgentId agent = m.admit_agent(kAgent);
  m.admit_framework(kFramework);  // The framework belongs to alice.
  TaskInfo own = task_info("own", agent, "cpus:0.1;mem:32");
  own.user = Text("own");
  TaskInfo executors = task_info("executors", agent, "cpus:0.1;mem:32");
  ExecutorInfo executor;
  executor.user = Text("root");
  executors.executor = make_ref(executor);
  const TaskInfo frameworks = task_info("frameworks", agent, "cpus:0.1;mem:32");
  m.say(kFramework, launch_on({m.offers(kFramework).at(0).id},
                              {make_ref(own), make_ref(executors), make_ref(frameworks)}));
  EXPECT_EQ(m.said<RunTask>(kAgent).size(), 1);
  std::vector<std::string> messages;
  for (const StatusUpdate& status : m.heard(kFramework)) messages.push_back(status.message.str());
  EXPECT_EQ(messages, (std::vector<std::string>{"Not authorized to launch as user 'root'",
                                                "Not authorized to launch as user 'alice'"}));
}

TEST(MasterAuthorization, AnExecutorIsLaunchedAsItsOwnUserElseTheFrameworksWhoeverItsTasksAreOf) {
  MasterHarness m(
      options({{Action::RunTasks, any(), some({"guest"})}, {Action::RunTasks, none(), any()}}));
  m.elect();
  const AgentId agent = m.admit_agent(kAgent);
  m.admit_framework(kFramework);  // The framework belongs to alice.
  TaskInfo own = task_info("own", agent, "cpus:0.1;mem:32");
  own.user = Text("guest");
  TaskInfo hosted = own;
  hosted.command = false;
  hosted.executor = make_ref(ExecutorInfo{.name = Text("e"), .user = Text("root"), .custom = true});
  TaskInfo other = hosted;
  other.executor = make_ref(ExecutorInfo{.name = Text("f")});
  Accept call = launch_on({m.offers(kFramework).at(0).id}, {make_ref(hosted), make_ref(other)});
  call.operations.push_back({.content = Operation::LaunchGroup{hosted.executor, {make_ref(own)}}});
  m.say(kFramework, call);
  EXPECT_EQ(m.said<RunTask>(kAgent).size() + m.said<RunTaskGroup>(kAgent).size(), 0);
  std::vector<std::string> messages;
  for (const StatusUpdate& status : m.heard(kFramework)) messages.push_back(status.message.str());
  EXPECT_EQ(messages, (std::vector<std::string>{"Not authorized to launch as user 'root'",
                                                "Not authorized to launch as user 'alice'",
                                                "Not authorized to launch as user 'root'"}));
}

TEST(MasterAuthorization, ABuiltInExecutorRunsAsNobody) {
  MasterHarness m(
      options({{Action::RunTasks, any(), some({"guest"})}, {Action::RunTasks, none(), any()}}));
  m.elect();
  const AgentId agent = m.admit_agent(kAgent);
  m.admit_framework(kFramework);
  TaskInfo task = task_info("t", agent, "cpus:0.1;mem:32");
  task.user = Text("guest");
  Accept call = launch_on({m.offers(kFramework).at(0).id}, {});
  call.operations = {
      {.content = Operation::LaunchGroup{
           make_ref(ExecutorInfo{.name = Text("e"), .user = Text("root")}), {make_ref(task)}}}};
  m.say(kFramework, call);
  EXPECT_EQ(m.said<RunTaskGroup>(kAgent).size(), 1);
}

TEST(MasterAuthorization, OtherRolesAreAskedAboutWhenAFrameworkSubscribesAgain) {
  MasterHarness m(options({{Action::RegisterFrameworks, none(), some({"ops"})}}));
  m.elect();
  const FrameworkId id = m.admit_framework(kFramework);
  m.say(kFramework, subscribe(framework_info("ops"), id));
  ASSERT_EQ(m.said<FrameworkError>(kFramework).size(), 1);
  EXPECT_EQ(m.said<FrameworkError>(kFramework)[0].message.view(),
            "Not authorized to use role 'ops'");
}

}  // namespace
}  // namespace meseta
