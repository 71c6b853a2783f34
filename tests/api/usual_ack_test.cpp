#include "api/usual_ack.hpp"

#include <gtest/gtest.h>

#include <string>

#include "api/json/json.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"

namespace meseta::api::usual_ack_test {
namespace {

constexpr std::string_view kUsual =
    R"({"type": "ACKNOWLEDGE", "framework_id": {"value": "0000000000000001-0007"},
        "acknowledge": {"uuid": "AAECAwQFBgcICQoLDA0ODw==", "task_id": {"value": "a\"b"},
                        "agent_id": {"value": "0000000000000001-S12"}}})";

// An unknown field leaves the call to the general reader.
void expect_as_the_general_reader(const std::string& json, const SchedulerCall& usual) {
  const std::string unusual = R"({"of_tomorrow": 1, )" + json.substr(json.find('{') + 1);
  ASSERT_FALSE(read_ack_fast(unusual).has_value());
  const auto general = read_scheduler_call(unusual, Encoding::Json, {});
  ASSERT_TRUE(general.has_value()) << general.error().message;
  EXPECT_EQ(usual.framework, general->framework);
  EXPECT_EQ(usual.has_framework, general->has_framework);
  EXPECT_EQ(std::get<Ack>(usual.content).agent, std::get<Ack>(general->content).agent);
  EXPECT_EQ(std::get<Ack>(usual.content).task, std::get<Ack>(general->content).task);
  EXPECT_EQ(std::get<Ack>(usual.content).uuid, std::get<Ack>(general->content).uuid);
}

TEST(UsualAck, ItIsReadInAnyOrderOfItsFields) {
  const auto call = read_ack_fast(kUsual);
  ASSERT_TRUE(call.has_value());
  EXPECT_EQ(call->framework, (FrameworkId{1, 7}));
  EXPECT_EQ(std::get<Ack>(call->content).agent, (AgentId{1, 12}));
  EXPECT_EQ(std::get<Ack>(call->content).task.view(), "a\"b");
}

TEST(UsualAck, AfterAnyChangeOfOneCharacterItAgreesWithTheGeneralReaderOrDeclines) {
  for (std::size_t at = 0; at < kUsual.size(); ++at) {
    for (const char* const replacement : {"", "x", "1", "\"", "{", "}", "="}) {
      const std::string json = std::string(kUsual).replace(at, 1, replacement);
      SCOPED_TRACE(json);
      if (const auto call = read_ack_fast(json)) expect_as_the_general_reader(json, *call);
    }
  }
}

TEST(UsualAck, ItIsWrittenAsByTheGeneralWriter) {
  const std::string uuid(
      "\0\xff"
      "23456789abcdef",
      16);
  mesos::v1::scheduler::Call call;
  call.set_type(mesos::v1::scheduler::Call::ACKNOWLEDGE);
  call.mutable_framework_id()->set_value("f\\");
  call.mutable_acknowledge()->mutable_agent_id()->set_value("a\n");
  call.mutable_acknowledge()->mutable_task_id()->set_value("t\"");
  call.mutable_acknowledge()->set_uuid(uuid);
  EXPECT_EQ(write_ack_fast({.framework = "f\\", .agent = "a\n", .task = "t\"", .uuid = uuid}),
            to_json(call));
}

TEST(UsualAck, AFieldThatComesTwiceIsLeftToTheGeneralReader) {
  for (const std::string name : {"type", "uuid", "value"}) {
    std::string json(kUsual);
    const std::size_t at = json.find('"' + name);
    json.insert(at, json.substr(at, json.find_first_of(",}", at) - at) + ",");
    EXPECT_FALSE(read_ack_fast(json).has_value()) << json;
    EXPECT_TRUE(read_scheduler_call(json, Encoding::Json, {}).has_value()) << json;
  }
}

}  // namespace
}  // namespace meseta::api::usual_ack_test
