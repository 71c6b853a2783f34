// Invalid tasks and operations of an ACCEPT, which do not affect the others.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "api/scheduler.hpp"

namespace meseta::api::accept_test {
namespace {

using testing::SizeIs;

constexpr AgentId kAgent{1, 12};

// An ACCEPT with these operations.
Result<SchedulerCall> read(const std::string& operations) {
  return read_scheduler_call(R"({"framework_id": {"value": "0000000000000001-0007"},
      "type": "ACCEPT", "accept": {"operations": [)" +
                                 operations + "]}}",
                             Encoding::Json, [](FrameworkId) { return TaskDefaults(); });
}

// The content of its only operation.
template <class Content>
Content only(const std::string& operation) {
  const auto call = read(operation);
  EXPECT_TRUE(call.has_value()) << call.error().message;
  return std::get<Content>(std::get<Accept>(call->content).operations.at(0).content);
}

// The tasks of an ACCEPT that launches `t` with these fields, and then a valid one.
std::vector<Ref<TaskInfo>> launched(const std::string& fields) {
  const std::string head =
      R"({"name": "", "agent_id": {"value": "0000000000000001-S12"}, "task_id": {"value": )";
  return only<Operation::Launch>(R"({"type": "LAUNCH", "launch": {"task_infos": [)" + head +
                                 R"("t"}, )" + fields + "}, " + head + R"("u"}}]}})")
      .tasks;
}

TEST(Accepts, AnInvalidTaskHasTheReasonAndNoResources) {
  const std::string cpus = R"("resources": [{"name": "cpus", "type": "SCALAR", "scalar": {)";
  const std::pair<std::string, std::string> cases[] = {
      {cpus + R"("value": -1}}])", "resource 'cpus': expected 0 to 4503599627370.496, not -1"},
      {R"("resources": [{"name": "ports", "type": "RANGES", "ranges": {"range": [
           {"begin": 31005, "end": 31001}]}}])",
       "resource 'ports': "},
      {R"("health_check": {"type": "HTTP", "http": {"port": 1, "path": "health"}})",
       "health_check.http.path: expected a path that begins with '/', not 'health'"},
      {R"("container": {"type": "DOCKER", "tty_info": {}})", "container.tty_info: "},
      {R"("command": {})", "command.value: missing; expected a shell command"},
      {R"("command": {"arguments": ["a"]})", "command.value: missing; expected a shell command"},
      {R"("executor": {"executor_id": {"value": "e"}, "command": {}})",
       "executor.command.value: missing; expected a shell command"},
      {R"("executor": {"executor_id": {"value": "e"}, "container": {"type": "MESOS",
           "tty_info": {}}})",
       "executor: container.tty_info: "},
      {R"("executor": {"executor_id": {"value": "e"}, "shutdown_grace_period": {
           "nanoseconds": -5}})",
       "executor.shutdown_grace_period: expected 0 or more nanoseconds, not -5"},
      {R"("executor": {"executor_id": {"value": "e"}, )" + cpus + R"("value": -1}}]})",
       "executor: resource 'cpus': "},
      {R"("executor": {"executor_id": {"value": "e"}})", "executor.command: missing; "},
      {R"("executor": {"executor_id": {"value": "e"}, "type": "DEFAULT"})", "executor.type: "},
      {R"("container": {"type": "DOCKER"})", "container.docker: missing; "},
      {R"("command": {"value": "", "environment": {"variables": [{"name": "A", "type": "SECRET"}]}})",
       "command.environment: variable 'A': secret: "}};
  for (const auto& [fields, why] : cases) {
    const auto tasks = launched(fields);
    ASSERT_THAT(tasks, SizeIs(2));
    EXPECT_EQ(tasks[0]->name, Text("t"));
    EXPECT_EQ(tasks[0]->agent, kAgent);
    EXPECT_FALSE(tasks[0]->resources) << fields;
    EXPECT_THAT(tasks[0]->payload.str(), testing::StartsWith(why));
    EXPECT_TRUE(tasks[1]->resources);
  }
}

TEST(Accepts, ACommandIsALineOrAProgramOrThatOfTheImage) {
  for (const char* const command :
       {R"({"value": ""})", R"({"shell": false, "value": "true"})", R"({"shell": false})",
        R"({"shell": false, "arguments": ["true"]})"}) {
    const auto tasks = launched(std::string(R"("command": )") + command);
    EXPECT_TRUE(tasks.at(0)->resources) << tasks[0]->payload.view();
  }
}

TEST(Accepts, TheTasksOfAGroupWithAnInvalidExecutorAreInvalid) {
  const auto group = only<Operation::LaunchGroup>(R"({"type": "LAUNCH_GROUP", "launch_group": {
      "executor": {"executor_id": {"value": "e"}, "resources": [
          {"name": "mem", "type": "SCALAR", "scalar": {"value": -1}}]},
      "task_group": {"tasks": [{"name": "", "task_id": {"value": "t"}, "agent_id": {"value": "a"}}]}
    }})");
  EXPECT_FALSE(group.tasks.at(0)->resources);
  EXPECT_THAT(group.tasks.at(0)->payload.str(), testing::StartsWith("executor: resource 'mem'"));
}

// The only task of a group. Each text has further fields.
Ref<TaskInfo> grouped(const std::string& executor, const std::string& task) {
  const std::string head =
      R"({"name": "", "task_id": {"value": "t"}, "agent_id": {"value": "a"}, )";
  return only<Operation::LaunchGroup>(
             R"({"type": "LAUNCH_GROUP", "launch_group": {"executor": {"executor_id": {
                 "value": "e"}, )" +
             executor + R"(}, "task_group": {"tasks": [)" + head + task + "}]}}}")
      .tasks.at(0);
}

TEST(Accepts, ATaskCanRepeatOnlyTheExecutorOfItsGroup) {
  const std::string type = R"("type": "DEFAULT")";
  const auto naming = [&](const std::string& id) {
    return grouped(type,
                   R"("executor": {"executor_id": {"value": ")" + id + R"("}, )" + type + "}");
  };
  EXPECT_TRUE(naming("e")->resources);
  EXPECT_FALSE(naming("e")->executor);
  EXPECT_THAT(naming("f")->payload.str(), testing::StartsWith("executor: differs from "));
}

TEST(Accepts, ADockerContainerNeedsNoImageIfItInheritsOneOrIsOnlyHandedOn) {
  const std::string bare = R"("container": {"type": "DOCKER"})";
  const std::string with_image = R"("container": {"type": "DOCKER", "docker": {"image": "a"}})";
  EXPECT_FALSE(grouped(R"("type": "DEFAULT")", bare)->resources);
  EXPECT_TRUE(grouped(R"("type": "DEFAULT", )" + with_image, bare)->resources);
  EXPECT_TRUE(grouped(R"("command": {"value": "a"})", bare)->resources);
}

TEST(Accepts, ALaunchGroupWithoutItsContentIsRefused) {
  const auto call = read(R"({"type": "LAUNCH_GROUP", "id": {"value": "a"}})");
  ASSERT_TRUE(call.has_value()) << call.error().message;
  EXPECT_THAT(std::get<Accept>(call->content).operations, SizeIs(0));
  EXPECT_THAT(call->refused, SizeIs(1));
}

TEST(Accepts, AnInvalidOperationDoesNotAffectTheOthers) {
  const auto call = read(R"(
    {"type": "UNRESERVE", "id": {"value": "a"}, "unreserve": {"resources": [
        {"name": "cpus", "type": "SCALAR", "scalar": {"value": -1}}]}},
    {"type": "UNRESERVE", "unreserve": {"resources": [{"name": "cpus", "type": "TEXT"}]}},
    {"type": "CREATE_DISK", "id": {"value": "b"}},
    {"type": "UNRESERVE", "id": {"value": "c"}})");
  ASSERT_TRUE(call.has_value()) << call.error().message;
  const auto& accept = std::get<Accept>(call->content);
  ASSERT_THAT(accept.operations, SizeIs(1));
  EXPECT_EQ(accept.operations[0].id, Text("c"));
  ASSERT_THAT(call->refused, SizeIs(3));
  EXPECT_EQ(call->refused[0].operation, Text("a"));
  EXPECT_EQ(call->refused[0].state, OperationState::Error);
  EXPECT_EQ(call->refused[0].message,
            Text("resource 'cpus': expected 0 to 4503599627370.496, not -1"));
  EXPECT_THAT(call->refused[1].message.str(), testing::StartsWith("UNRESERVE: resource 'cpus'"));
  EXPECT_EQ(call->refused[2].message, Text("CREATE_DISK is not supported"));
}

TEST(Accepts, AnOperationOfUnknownTypeIsRefusedWithTheCall) {
  const auto call = read("{}");
  ASSERT_FALSE(call.has_value());
  EXPECT_EQ(call.error().message,
            "accept.operations[0].type: missing or unknown; expected an operation such as LAUNCH");
}

}  // namespace
}  // namespace meseta::api::accept_test
