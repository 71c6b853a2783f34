// The events here have the ids and forms of Apache Mesos, which differ from those of Meseta.
#include "api/framework_codec.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "api/json/json.hpp"
#include "api/service_task.hpp"
#include "engine/event/bodies.hpp"
#include "engine/event/calls.hpp"
#include "engine/resources/text_form.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api::framework_codec_test {
namespace {

using mesos::v1::scheduler::Call;

constexpr const char* kFramework = "3f5c1a7e-9b1d-4c55-8e0a-6d2f7b3c9a41-0007";
constexpr const char* kAgent = "3f5c1a7e-9b1d-4c55-8e0a-6d2f7b3c9a41-S12";

class FrameworkCodecTest : public ::testing::Test {
 protected:
  template <class T>
  T read(const std::string& json) {
    mesos::v1::scheduler::Event event;
    EXPECT_TRUE(from_partial_json(json, event));
    return std::get<T>(codec_.read(event.SerializePartialAsString()).value());
  }
  // It has all required fields.
  template <class T>
  Call write(T message) {
    Call call;
    EXPECT_TRUE(call.ParseFromString(codec_.write(bodies_.make(std::move(message)))));
    return call;
  }
  Offer offer() {
    return read<Offers>(std::string(R"({"type": "OFFERS", "offers": {"offers": [{
      "id": {"value": "3f5c1a7e-O99"}, "framework_id": {"value": "f"}, "hostname": "node",
      "allocation_info": {"role": "web"}, "agent_id": {"value": ")") +
                        kAgent + R"("},
      "url": {"scheme": "http", "address": {"ip": "192.0.2.7", "port": 5051}},
      "domain": {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "a"}}},
      "attributes": [{"name": "level", "type": "SCALAR", "scalar": {"value": 2}}],
      "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 2},
        "allocation_info": {"role": "web"}, "reservations": [{"type": "STATIC", "role": "web"}]}]}]}})")
        .offers.at(0);
  }
  mesos::v1::TaskInfo launch(const services::TaskSpec& spec, bool docker) {
    const Offer offered = offer();
    const services::Instance instance{.ports = {{80, 31'005, "http"}}, .docker = docker};
    const TaskInfo task{.name = Text("web.1"),
                        .agent = offered.agent,
                        .resources = make_ref(offered.resources),
                        .role = offered.role,
                        .payload = service_payload("web", spec, instance)};
    const Call call = write(launch_on({offered.id}, {make_ref(task)}));
    EXPECT_EQ(call.accept().offer_ids(0).value(), "3f5c1a7e-O99");
    return call.accept().operations(0).launch().task_infos(0);
  }

  Bodies bodies_;
  FrameworkCodec codec_{kFramework};
};

TEST_F(FrameworkCodecTest, AnAgentThatCannotWriteATemplateFailsToFetch) {
  services::TaskSpec spec{.image = "proxy", .templates = {{.file = {"proxy.cfg", "text"}}}};
  EXPECT_EQ(launch(spec, true).command().uris_size(), 1);
  spec.command = "exec proxy";  // Its shell writes the file.
  EXPECT_EQ(launch(spec, true).command().uris_size(), 0);
}

// An older agent fails to fetch each URI that it does not know.
TEST_F(FrameworkCodecTest, OnlyKeysThatAnOlderAgentWouldIgnoreKeepATaskFromIt) {
  const auto uris = [&](const services::ContainerSettings& container, bool docker) {
    return launch({.image = "web", .container = container}, docker).command().uris_size();
  };
  for (const services::ContainerSettings& known :
       {services::ContainerSettings{.dropped_capabilities = {"ALL"}},
        {.millicpus_max = 500},
        {.hostname = "mail"},
        {.init = true}}) {
    EXPECT_EQ(uris(known, true) + uris(known, false), 0);
  }
  for (const services::ContainerSettings& of_docker :
       {services::ContainerSettings{.no_new_privileges = true},
        {.processes_max = 9},
        {.sysctls = {{"kernel.shmmax", "9"}}},
        {.stop_signal = "QUIT"}}) {
    EXPECT_EQ(uris(of_docker, true), 0);
    EXPECT_EQ(uris(of_docker, false), 1);
  }
  EXPECT_EQ(uris({.subpaths = {{"/www", "site"}}}, true), 1);
  EXPECT_EQ(uris({.devices = {{"/dev/sda", "/dev/sda", true}}}, false),
            uris({.devices = {{"/dev/sda", "/dev/sda"}}}, false) + 1);
}

TEST_F(FrameworkCodecTest, ASubscriptionHasTheIdInBothPlaces) {
  const Call call = write(Subscribe{.info = make_ref(FrameworkInfo{.roles = {Text("web")}})});
  EXPECT_EQ(call.framework_id().value(), kFramework);
  EXPECT_EQ(call.subscribe().framework_info().id().value(), kFramework);
  EXPECT_FALSE(call.subscribe().framework_info().has_role());
}

TEST_F(FrameworkCodecTest, AnOfferDescribesItsAgent) {
  const Offer read = offer();
  EXPECT_EQ(read.info->ip.view(), "192.0.2.7");
  EXPECT_EQ(read.info->domain.view(), "eu/a");
  EXPECT_EQ(to_string(read.info->attributes), "level:2");
  EXPECT_EQ(read.resources, *parse_resources("cpus(web):2"));
}

TEST_F(FrameworkCodecTest, ATaskReturnsIdsAndReservationsAsTheyWereOffered) {
  const mesos::v1::TaskInfo task = launch({.command = "true"}, false);
  EXPECT_EQ(task.agent_id().value(), kAgent);
  EXPECT_EQ(task.resources(0).allocation_info().role(), "web");
  EXPECT_EQ(task.resources(0).reservations(0).role(), "web");
  EXPECT_FALSE(task.has_container());
}

TEST_F(FrameworkCodecTest, PortsAreMappedWhereAContainerHasItsOwnNetwork) {
  services::TaskSpec spec{.image = "nginx", .ports = {{80}}, .health = {.kind = CheckKind::Tcp}};
  const auto bridged = launch(spec, true);
  EXPECT_EQ(bridged.container().docker().port_mappings(0).host_port(), 31'005);
  EXPECT_EQ(bridged.health_check().tcp().port(), 80);
  EXPECT_FALSE(bridged.command().shell());
  EXPECT_EQ(bridged.discovery().ports().ports(0).number(), 31'005);
  EXPECT_EQ(launch(spec, false).health_check().tcp().port(), 31'005);
  spec.network = "blue";
  EXPECT_EQ(launch(spec, false).container().network_infos(0).port_mappings(0).container_port(), 80);
  EXPECT_EQ(launch(spec, true).container().network_infos(0).name(), "blue");
}

TEST_F(FrameworkCodecTest, AnUpdateIsAcknowledgedWithItsOwnUuid) {
  const StatusUpdate status = read<UpdateForward>(R"({"type": "UPDATE", "update": {"status": {
    "task_id": {"value": "web.1"}, "state": "TASK_RUNNING", "healthy": false,
    "agent_id": {"value": "S1"}, "uuid": "MDEyMzQ1Njc4OWFiY2RlZg=="}}})")
                                  .status;
  EXPECT_EQ(status.details->healthy, false);
  const Call call = write(Ack{.agent = status.agent, .task = status.task, .uuid = status.uuid});
  EXPECT_EQ(call.acknowledge().uuid(), "0123456789abcdef");
  EXPECT_EQ(call.acknowledge().agent_id().value(), "S1");
}

TEST_F(FrameworkCodecTest, AnAgentOfAnEarlierSubscriptionIsLeftOut) {
  const AgentId agent = offer().agent;
  codec_ = FrameworkCodec(kFramework);
  EXPECT_FALSE(write(Kill{Text("web.1"), agent}).kill().has_agent_id());
}

TEST_F(FrameworkCodecTest, AnOperationIsAcknowledgedWithItsOwnUuid) {
  const auto [status] = read<OperationUpdateForward>(R"({"type": "UPDATE_OPERATION_STATUS",
    "update_operation_status": {"status": {"operation_id": {"value": "make"}, "agent_id": {"value": "S1"},
      "state": "OPERATION_FAILED", "uuid": {"value": "MDEyMzQ1Njc4OWFiY2RlZg=="}}}})");
  EXPECT_EQ(status.state, OperationState::Failed);
  const Call call = write(OperationAck{status.agent, status.operation, status.uuid});
  EXPECT_EQ(call.acknowledge_operation_status().uuid(), "0123456789abcdef");
  EXPECT_EQ(call.acknowledge_operation_status().agent_id().value(), "S1");
}

TEST_F(FrameworkCodecTest, OnlyTheLatestInverseOffersOfAnAgentCanBeAccepted) {
  AcceptInverse all;
  for (int i = 0; i < 20; ++i) {
    const auto [offers] =
        read<InverseOffers>(R"({"type": "INVERSE_OFFERS", "inverse_offers": {"inverse_offers": [{
      "framework_id": {"value": "f"}, "agent_id": {"value": "S1"}, "drains": true,
      "unavailability": {"start": {"nanoseconds": 7}}, "id": {"value": "O)" +
                            std::to_string(i) + R"("}}]}})");
    EXPECT_TRUE(offers.at(0).drains);
    EXPECT_EQ(offers.at(0).unavailability.start.ns, 7);
    all.offers.push_back(offers.at(0).id);
  }
  const auto [rescinded] = read<RescindInverse>(R"({"type": "RESCIND_INVERSE_OFFER",
    "rescind_inverse_offer": {"inverse_offer_id": {"value": "O19"}}})");
  EXPECT_EQ(rescinded.at(0), all.offers.back());
  const auto ids = write(all).accept_inverse_offers().inverse_offer_ids();
  ASSERT_EQ(ids.size(), 7);
  EXPECT_EQ(ids[0].value(), "O12");
}

TEST_F(FrameworkCodecTest, TheEndOfAnExecutorIsNoFailureOfItsAgent) {
  const std::string failure = R"({"type": "FAILURE", "failure": {"agent_id": {"value": "S1"})";
  EXPECT_EQ(read<AgentFailure>(failure + "}}").agent, FrameworkCodec::agent_id_of("S1"));
  read<std::monostate>(failure + R"(, "executor_id": {"value": "web.1"}}})");
}

}  // namespace
}  // namespace meseta::api::framework_codec_test
