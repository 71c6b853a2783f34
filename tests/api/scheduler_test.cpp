#include "api/scheduler.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/codec/ids.hpp"
#include "api/command.hpp"
#include "api/json/json.hpp"
#include "engine/event/bodies.hpp"
#include "engine/resources/text_form.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api {
namespace {

using mesos::v1::scheduler::Event;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

constexpr FrameworkId kFramework{1, 7};
constexpr AgentId kAgent{1, 12};

TaskDefaults defaults_of(FrameworkId framework) {
  return {.user = Text(framework == kFramework ? "alice" : "nobody"), .role = Text("eng")};
}

SchedulerCall read(const std::string& json) {
  auto call = read_scheduler_call(json, Encoding::Json, defaults_of);
  EXPECT_TRUE(call.has_value()) << call.error().message;
  return *std::move(call);
}

std::string refusal(const std::string& json) {
  const auto call = read_scheduler_call(json, Encoding::Json, defaults_of);
  return call ? "" : call.error().message;
}

// A call of framework 7, with more fields.
std::string call(const std::string& type, const std::string& more = "") {
  return R"({"framework_id": {"value": "0000000000000001-0007"}, "type": ")" + type + "\"" +
         (more.empty() ? "" : ", " + more) + "}";
}

template <class Call>
Call content(const std::string& json) {
  const SchedulerCall read_call = read(json);
  EXPECT_EQ(read_call.framework, kFramework);
  return std::get<Call>(read_call.content);
}

TEST(Ids, AreReadAsTheyAreWritten) {
  EXPECT_EQ(framework_id(to_string(kFramework)), kFramework);
  EXPECT_EQ(agent_id(to_string(kAgent)), kAgent);
  EXPECT_EQ(offer_id(to_string(OfferId{2, 3})), (OfferId{2, 3}));
  EXPECT_EQ(uuid(bytes_of({1, 2})), (Uuid{1, 2}));
}

TEST(Ids, NameTheirCluster) {
  const AgentId agent{0x694b7a10, 12, ClusterId{0xc0ffee01}};
  EXPECT_EQ(agent_id("c0ffee01694b7a10-S12"), agent);
  EXPECT_EQ(agent_id("c0ffee01694b7a10-S12").cluster, agent.cluster);
  EXPECT_EQ(framework_id("c0ffee01694b7a10-0007").cluster, agent.cluster);
}

TEST(Ids, OfAFrameworkCanBeItsOwn) {
  const FrameworkId shop = framework_id("my shop");
  EXPECT_GT(shop.epoch, kEpochMax.value);
  EXPECT_EQ(shop, framework_id("my shop"));
  EXPECT_NE(shop, framework_id("my shop2"));
  EXPECT_EQ(framework_id(to_string(shop)), shop);
  EXPECT_FALSE(framework_id("").valid());
  EXPECT_TRUE(framework_id("0000000000000000-0000").valid());
}

TEST(Ids, OfAFrameworkHaveFourDigitsOrNoLeadingZero) {
  EXPECT_EQ(framework_id("0000000000000001-0007"), (FrameworkId{1, 7}));
  EXPECT_EQ(framework_id("0000000000000001-12345"), (FrameworkId{1, 12'345}));
  for (const char* const own : {"0000000000000001-7", "0000000000000001-00007"})
    EXPECT_GT(framework_id(own).epoch, kEpochMax.value) << own;
}

TEST(Ids, NotGivenByAMasterAreInvalid) {
  for (const char* const text :
       {"", "S1", "0000000000000001-S", "0000000000000001-S01", "0000000000000001-S-1",
        "0000000000000001-S1 ", "ffffffffffffffff-S1", "000000000000000A-S1", "0000000000000001-O1",
        "0000000000000001-S99999999999"}) {
    EXPECT_FALSE(agent_id(text).valid()) << text;
  }
  EXPECT_FALSE(uuid("short").has_value());
  EXPECT_FALSE(uuid(std::string(16, '\0')).has_value());
}

TEST(SchedulerCalls, ASubscriptionDescribesTheFramework) {
  const SchedulerCall first = read(R"({"type": "SUBSCRIBE", "subscribe": {"framework_info": {
      "user": "alice", "name": "web", "roles": ["eng", "ops"], "failover_timeout": 60,
      "checkpoint": true, "principal": "p",
      "capabilities": [{"type": "MULTI_ROLE"}, {"type": "GPU_RESOURCES"}],
      "offer_filters": {"eng": {"min_allocatable_resources": {"quantities": [
          {"quantities": {"cpus": {"value": 0.5}}}]}}}},
    "suppressed_roles": ["ops"],
    "offer_constraints": {"role_constraints": {"eng": {"groups": [{"attribute_constraints": [
        {"selector": {"attribute_name": "rack"}, "predicate": {"text_equals": {"value": "a"}}}]}]}}}}})");
  EXPECT_FALSE(first.has_framework);
  EXPECT_TRUE(first.format.multi_role);
  EXPECT_FALSE(first.format.refined);
  const auto& subscribe = std::get<Subscribe>(first.content);
  EXPECT_FALSE(subscribe.framework.valid());
  EXPECT_THAT(subscribe.suppressed_roles, ElementsAre(Text("ops")));
  const FrameworkInfo& info = *subscribe.info;
  EXPECT_EQ(info.user, Text("alice"));
  EXPECT_EQ(info.principal, Text("p"));
  EXPECT_THAT(info.roles, ElementsAre(Text("eng"), Text("ops")));
  EXPECT_EQ(info.failover_timeout, minutes(1));
  EXPECT_TRUE(info.checkpoint);
  EXPECT_FALSE(info.partition_aware);
  EXPECT_TRUE(info.capabilities.gpu_resources);
  ASSERT_THAT(info.smallest_offers, SizeIs(1));
  EXPECT_EQ(info.smallest_offers[0].alternatives[0].get(KnownName::Cpus), Quantity{500});
  ASSERT_THAT(info.constraints.roles, SizeIs(1));
  EXPECT_EQ(to_string(info.constraints.roles[0].groups[0].constraints[0]), "rack text_equals 'a'");
}

TEST(SchedulerCalls, AFrameworkWithoutRolesIsInTheDefaultRole) {
  const SchedulerCall first =
      read(R"({"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "u", "name": "n"}}})");
  EXPECT_THAT(std::get<Subscribe>(first.content).info->roles, ElementsAre(Text("*")));
}

TEST(SchedulerCalls, AnAcceptLaunchesTasks) {
  const auto accept = content<Accept>(call("ACCEPT", R"("accept": {
    "offer_ids": [{"value": "0000000000000001-O3"}], "filters": {"refuse_seconds": 2.5},
    "operations": [{"type": "LAUNCH", "launch": {"task_infos": [{
      "name": "t", "task_id": {"value": "t1"}, "agent_id": {"value": "0000000000000001-S12"},
      "kill_policy": {"grace_period": {"nanoseconds": 7}},
      "max_completion_time": {"nanoseconds": 9},
      "command": {"value": "echo $A", "user": "bob",
                  "environment": {"variables": [{"name": "A", "value": "1"}]}},
      "resources": [
        {"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.1},
         "allocation_info": {"role": "eng"}},
        {"name": "mem", "type": "SCALAR", "scalar": {"value": 32}, "role": "eng",
         "reservation": {"principal": "p"}},
        {"name": "ports", "type": "RANGES", "ranges": {"range": [{"begin": 1, "end": 2}]}}]}]}}]})"));
  EXPECT_THAT(accept.offers, ElementsAre(OfferId{1, 3}));
  EXPECT_EQ(accept.refuse, milliseconds(2500));
  const TaskInfo& task = *std::get<Operation::Launch>(accept.operations.at(0).content).tasks.at(0);
  EXPECT_EQ(task.name, Text("t1"));
  EXPECT_EQ(task.agent, kAgent);
  EXPECT_EQ(task.user, Text("bob"));
  EXPECT_EQ(task.role, Text("eng"));
  EXPECT_EQ(task.kill_grace, nanoseconds(7));
  EXPECT_EQ(task.supervision->completion_max, nanoseconds(9));
  EXPECT_EQ(to_string(task.resources->quantities()), "cpus:0.1;mem:32;ports:2");
  EXPECT_EQ(task.resources->reserved_to("eng").mem(), Quantity::whole(32));
  const auto command = command_of(task);
  ASSERT_TRUE(command.has_value());
  EXPECT_THAT(command->argv, ElementsAre("/bin/sh", "-c", "echo $A"));
  EXPECT_THAT(command->environment, ElementsAre("A=1"));
}

TEST(SchedulerCalls, ATaskWithoutUserAndRoleHasThoseOfItsFramework) {
  const auto accept = content<Accept>(call("ACCEPT", R"("accept": {"operations": [{"type": "LAUNCH",
    "launch": {"task_infos": [{"name": "t", "task_id": {"value": "t"}, "agent_id": {"value": "a"},
                               "command": {"value": "true"}}]}}]})"));
  const auto& launch = std::get<Operation::Launch>(accept.operations.at(0).content);
  EXPECT_EQ(launch.tasks.at(0)->user, Text("alice"));
  EXPECT_EQ(launch.tasks.at(0)->role, Text("eng"));
}

TEST(SchedulerCalls, OthersAreReadWithTheirFields) {
  EXPECT_THAT(
      content<Decline>(call("DECLINE", R"("decline": {"offer_ids": [], "filters": {}})")).refuse,
      std::nullopt);
  EXPECT_THAT(content<Revive>(call("REVIVE")).roles, IsEmpty());
  EXPECT_THAT(content<Suppress>(call("SUPPRESS", R"("suppress": {"roles": ["eng"]})")).roles,
              ElementsAre(Text("eng")));
  EXPECT_EQ(content<Kill>(call("KILL", R"("kill": {"task_id": {"value": "t"}})")).task, Text("t"));
  EXPECT_EQ(content<Kill>(call("KILL", R"("kill": {"task_id": {"value": "t"},
      "kill_policy": {"grace_period": {"nanoseconds": 5000000000}}})"))
                .grace,
            seconds(5));
  const std::string executor =
      R"("agent_id": {"value": "0000000000000001-S12"}, "executor_id": {"value": "e"})";
  EXPECT_EQ(
      content<ShutdownExecutor>(call("SHUTDOWN", "\"shutdown\": {" + executor + "}")).executor,
      Text("e"));
  const auto message = content<MessageToExecutor>(
      call("MESSAGE", "\"message\": {" + executor + R"(, "data": "aGVsbG8="})"));
  EXPECT_EQ(message.agent, kAgent);
  EXPECT_EQ(message.data, Text("hello"));
  EXPECT_EQ(content<Ack>(call("ACKNOWLEDGE", R"("acknowledge": {"task_id": {"value": "t"},
      "agent_id": {"value": "0000000000000001-S12"}, "uuid": "AAAAAAAAAAEAAAAAAAAAAg=="})"))
                .uuid,
            (Uuid{1, 2}));
  EXPECT_THAT(content<Reconcile>(call("RECONCILE", R"("reconcile": {"tasks": [
      {"task_id": {"value": "t"}}]})"))
                  .tasks,
              SizeIs(1));
  content<Teardown>(call("TEARDOWN"));
  EXPECT_EQ(content<Subscribe>(call("UPDATE_FRAMEWORK", R"("update_framework": {"framework_info":
      {"user": "u", "name": "n", "id": {"value": "0000000000000001-0007"}}})"))
                .info->name,
            Text("n"));
  content<NoEffect>(call("REQUEST"));
}

TEST(SchedulerCalls, RefusalsNameTheField) {
  EXPECT_EQ(refusal("{}"), "type: missing or unknown; expected a call such as SUBSCRIBE");
  EXPECT_EQ(refusal(R"({"type": "REVIVE"})"), "framework_id: missing");
  EXPECT_EQ(refusal(call("ACCEPT")), "accept: missing");
  EXPECT_EQ(refusal(call("ACKNOWLEDGE", R"("acknowledge": {"task_id": {"value": "t"},
      "agent_id": {"value": "a"}, "uuid": "AAAA"})")),
            "acknowledge.uuid: expected 16 bytes, not 3");
  EXPECT_EQ(
      refusal(call("SUBSCRIBE", R"("subscribe": {"framework_info": {"user": "u", "name": "n"}})")),
      "framework_id: expected '', as in subscribe.framework_info.id, not '0000000000000001-0007'");
  EXPECT_THAT(refusal("nonsense"), HasSubstr("invalid JSON"));
}

TEST(SchedulerCalls, RefusalsOfAFrameworkSayWhatIsExpected) {
  const auto framework = [](const std::string& more) {
    return refusal(R"({"type": "SUBSCRIBE", "subscribe": {"framework_info": {"user": "u",
        "name": "n", )" +
                   more + "}}}");
  };
  const std::string multi_role = R"("capabilities": [{"type": "MULTI_ROLE"}], )";
  EXPECT_EQ(framework(R"("failover_timeout": -1)"),
            "subscribe.framework_info.failover_timeout: expected 0 or more seconds, not -1");
  EXPECT_THAT(framework(R"("roles": ["eng"])"), HasSubstr(".roles: needs the capability"));
  EXPECT_THAT(framework(multi_role + R"("role": "eng")"), HasSubstr(".role: not allowed with"));
  EXPECT_EQ(framework(multi_role + R"("offer_filters": {"eng": {"min_allocatable_resources": {
                "quantities": [{"quantities": {"cpus": {"value": -1}}}]}}})"),
            "subscribe.framework_info.offer_filters[\"eng\"]: resource 'cpus': expected 0 to "
            "4503599627370.496, not -1");
}

TEST(SchedulerCalls, RefusalsOfProtobufSayWhetherAFieldIsMissing) {
  const auto refused = [](const std::string& bytes) {
    const auto call = read_scheduler_call(bytes, Encoding::Protobuf, defaults_of);
    return call ? "" : call.error().message;
  };
  EXPECT_EQ(refused("\xff"), "invalid protobuf: expected a mesos.v1.scheduler.Call");
  mesos::v1::scheduler::Call kill;
  kill.mutable_kill();
  EXPECT_EQ(refused(kill.SerializePartialAsString()), "kill.task_id: missing");
}

class SchedulerEvents : public testing::Test {
 protected:
  template <class Message>
  std::vector<Event> written(Message message) {
    std::vector<Event> events;
    for (const std::string& text :
         write_scheduler_events(bodies_.make(std::move(message)), subscriber_)) {
      EXPECT_TRUE(from_json(text, events.emplace_back()).has_value()) << text;
    }
    return events;
  }

  Bodies bodies_;
  MasterAddress master_{.id = "m", .hostname = "host", .ip = 1, .port = 5050};
  Subscriber subscriber_{.framework = kFramework, .format = {}, .master = &master_};
};

Offers one_offer() {
  Resources resources = *parse_resources("cpus(eng):1;ports:[1-2]");
  return {{Offer{.id = {1, 3},
                 .agent = kAgent,
                 .info = make_ref(AgentInfo{.hostname = Text("a1"),
                                            .resources = {},
                                            .attributes = *parse_attributes("rack:r1;level:2"),
                                            .domain = Text("eu/z1/r1"),
                                            .ip = Text("10.0.0.1"),
                                            .port = Text("5051")}),
                 .role = Text("eng"),
                 .resources = std::move(resources)}}};
}

TEST_F(SchedulerEvents, AnOfferInTheOldFormHasNoAllocationInfo) {
  const auto events = written(one_offer());
  ASSERT_THAT(events, SizeIs(1));
  const auto& offer = events[0].offers().offers(0);
  EXPECT_EQ(offer.id().value(), "0000000000000001-O3");
  EXPECT_EQ(offer.framework_id().value(), "0000000000000001-0007");
  EXPECT_EQ(offer.hostname(), "a1");
  EXPECT_EQ(offer.attributes(1).scalar().value(), 2);
  EXPECT_EQ(offer.domain().fault_domain().zone().name(), "z1");
  EXPECT_FALSE(offer.has_allocation_info());
  EXPECT_FALSE(offer.resources(0).has_allocation_info());
  EXPECT_EQ(offer.resources(0).role(), "eng");
  EXPECT_EQ(offer.resources(0).reservations_size(), 0);
  EXPECT_EQ(offer.resources(1).ranges().range(0).end(), 2U);
}

TEST_F(SchedulerEvents, AnOfferHasTheAddressOfItsAgentAndItsExecutors) {
  const auto plain = written(one_offer()).at(0).offers().offers(0);
  const auto& address = plain.url().address();
  EXPECT_EQ(plain.url().scheme(), "http");
  EXPECT_EQ(address.hostname(), "a1");
  EXPECT_EQ(address.ip(), "10.0.0.1");
  EXPECT_EQ(address.port(), 5051);
  EXPECT_EQ(plain.url().path(), "/slave(1)");
  EXPECT_THAT(plain.executor_ids(), IsEmpty());
  const DescribeAgent describe = [](FrameworkId, AgentId) {
    return OfferedAgent{.number = 2, .executors = {Text("e")}};
  };
  subscriber_.describe = &describe;
  const auto offer = written(one_offer()).at(0).offers().offers(0);
  EXPECT_EQ(offer.url().path(), "/slave(2)");
  EXPECT_EQ(offer.executor_ids(0).value(), "e");
}

TEST_F(SchedulerEvents, ASubscriptionDescribesTheMaster) {
  master_.ip = 0x0100007f;
  master_.domain = "eu/z1";
  const auto info = written(Subscribed{kFramework}).at(0).subscribed().master_info();
  EXPECT_EQ(info.pid(), "master@127.0.0.1:5050");
  EXPECT_EQ(info.address().ip(), "127.0.0.1");
  EXPECT_EQ(info.version(), "1.11.0");
  EXPECT_EQ(info.domain().fault_domain().region().name(), "eu");
  EXPECT_EQ(info.capabilities_size(), 3);
}

TEST_F(SchedulerEvents, AnOfferInTheNewFormHasItsRoleAndAllReservations) {
  subscriber_.format = {.multi_role = true, .refined = true};
  const auto events = written(one_offer());
  const auto& offer = events.at(0).offers().offers(0);
  EXPECT_EQ(offer.allocation_info().role(), "eng");
  EXPECT_EQ(offer.resources(0).allocation_info().role(), "eng");
  EXPECT_FALSE(offer.resources(0).has_role());
  EXPECT_EQ(offer.resources(0).reservations(0).role(), "eng");
}

TEST_F(SchedulerEvents, OthersHaveTheirFields) {
  EXPECT_EQ(written(Subscribed{kFramework})[0].subscribed().master_info().port(), 5050U);
  EXPECT_THAT(written(Rescind{{{1, 1}, {1, 2}}}), SizeIs(2));
  EXPECT_EQ(written(AgentFailure{kAgent})[0].failure().agent_id().value(), to_string(kAgent));
  const auto failure = written(ExecutorFailure{kAgent, Text("e"), 9})[0].failure();
  EXPECT_EQ(failure.executor_id().value(), "e");
  EXPECT_EQ(failure.status(), 9);
  EXPECT_FALSE(written(ExecutorFailure{kAgent, Text("e"), {}})[0].failure().has_status());
  EXPECT_EQ(written(FrameworkError{Text("no")})[0].error().message(), "no");
  EXPECT_THAT(written(CallsQueued{}), IsEmpty());
  const auto status = written(UpdateForward{{.agent = kAgent,
                                             .task = Text("t"),
                                             .uuid = {1, 2},
                                             .timestamp = {1'500'000'000},
                                             .state = TaskState::Failed,
                                             .source = StatusSource::Agent,
                                             .reason = StatusReason::ContainerLaunchFailed,
                                             .message = Text("why")}})[0]
                          .update()
                          .status();
  EXPECT_EQ(status.state(), mesos::v1::TASK_FAILED);
  EXPECT_EQ(status.source(), mesos::v1::TaskStatus::SOURCE_AGENT);
  EXPECT_EQ(status.reason(), mesos::v1::TaskStatus::REASON_CONTAINER_LAUNCH_FAILED);
  EXPECT_EQ(status.timestamp(), 1.5);
  EXPECT_EQ(uuid(status.uuid()), (Uuid{1, 2}));
}

TEST_F(SchedulerEvents, AHeartbeatHasOnlyAType) {
  EXPECT_EQ(write_heartbeat(Encoding::Json), R"({"type":"HEARTBEAT"})");
}

}  // namespace
}  // namespace meseta::api
