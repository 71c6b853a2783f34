#include "api/json/json.hpp"

#include <gmock/gmock.h>
#include <google/protobuf/util/message_differencer.h>
#include <gtest/gtest.h>

#include <limits>

#include "mesos/v1/scheduler/scheduler.pb.h"
#include "tests/api/messages.hpp"

namespace meseta::api::json_test {
namespace {

using google::protobuf::util::MessageDifferencer;
using mesos::v1::CommandInfo;
using mesos::v1::ExecutorInfo;
using mesos::v1::FrameworkInfo;
using mesos::v1::Value_Range;
using testing::HasSubstr;

template <class Message>
Message read(std::string_view text) {
  Message message;
  const auto done = from_json(text, message);
  EXPECT_TRUE(done.has_value()) << done.error().message;
  return message;
}

template <class Message>
std::string refusal(std::string_view text) {
  Message message;
  const auto done = from_json(text, message);
  return done ? "" : done.error().message;
}

TEST(Json, EachMessageIsReadAsWritten) {
  for (const auto* const type : all_messages()) {
    const auto message = filled(*type, 2);
    const std::string text = to_json(*message);
    const std::unique_ptr<google::protobuf::Message> again(message->New());
    const auto done = from_json(text, *again);
    ASSERT_TRUE(done.has_value()) << type->full_name() << ": " << done.error().message;
    // Defaults are written where nothing was set, so it is the text that is the same.
    EXPECT_EQ(to_json(*again), text);
  }
}

TEST(Json, EachFieldThatIsSetIsWritten) {
  MessageDifferencer differencer;
  differencer.set_scope(MessageDifferencer::PARTIAL);
  for (const auto* const type : all_messages()) {
    const auto message = filled(*type, 2);
    const std::unique_ptr<google::protobuf::Message> again(message->New());
    ASSERT_TRUE(from_json(to_json(*message), *again).has_value());
    EXPECT_TRUE(differencer.Compare(*message, *again)) << type->full_name();
  }
}

TEST(Json, UnknownFieldsAndValuesAreLeftOut) {
  ExecutorInfo executor;
  executor.mutable_executor_id()->set_value("e");
  google::protobuf::UnknownFieldSet& unknown = *executor.mutable_unknown_fields();
  unknown.AddVarint(ExecutorInfo::kTypeFieldNumber, 99);
  unknown.AddVarint(ExecutorInfo::kNameFieldNumber, 1);
  unknown.AddFixed32(900, 1);
  unknown.AddFixed64(901, 1);
  google::protobuf::UnknownFieldSet& group = *unknown.AddGroup(902);
  group.AddGroup(903);
  group.AddLengthDelimited(ExecutorInfo::kNameFieldNumber, "inside");
  EXPECT_EQ(to_json(executor), R"({"executor_id":{"value":"e"}})");
}

TEST(Json, MapsHaveTheOrderOfTheirKeys) {
  mesos::v1::OfferFilters::ResourceQuantities map;
  EXPECT_EQ(to_json(map), "{}");
  for (const char* const key : {"d", "b", "", "c"}) (*map.mutable_quantities())[key].set_value(-1);
  EXPECT_EQ(to_json(map), R"({"quantities":{"":{"value":-1},"b":{"value":-1},)"
                          R"("c":{"value":-1},"d":{"value":-1}}})");
}

TEST(Json, NegativeIntegersKeepTheirSign) {
  mesos::v1::Address address;
  address.set_port(-1);
  EXPECT_EQ(to_json(address), R"({"port":-1})");
}

TEST(Json, LargeIntegersAreNumbers) {
  Value_Range range;
  range.set_begin(0);
  range.set_end(UINT64_MAX);
  EXPECT_EQ(to_json(range), R"({"begin":0,"end":18446744073709551615})");
}

TEST(Json, BytesAreBase64AndEnumsAreNames) {
  ExecutorInfo executor;
  executor.mutable_executor_id()->set_value("e");
  executor.set_data(std::string("\0\xff", 2));
  executor.set_type(ExecutorInfo::CUSTOM);
  EXPECT_EQ(to_json(executor), R"({"executor_id":{"value":"e"},"data":"AP8=","type":"CUSTOM"})");
  EXPECT_EQ(read<ExecutorInfo>(to_json(executor)).data(), executor.data());
}

TEST(Json, QuotesBackslashesAndControlCharactersAreEscaped) {
  const auto written = [](const std::string& text) {
    mesos::v1::TaskID id;
    id.set_value(text);
    return to_json(id);
  };
  EXPECT_EQ(written("a\""), R"({"value":"a\""})");
  EXPECT_EQ(written("a\\"), R"({"value":"a\\"})");
  EXPECT_EQ(written("a\x1f"), R"({"value":"a\u001f"})");
  EXPECT_EQ(written("a \xc3\xa4"), "{\"value\":\"a \xc3\xa4\"}");
}

TEST(Json, LongTextsAreWrittenWhole) {
  for (std::size_t size = 2'020; size < 2'060; ++size) {
    const std::string plain(size, 'v');
    CommandInfo command;
    for (const std::string& text : {plain, plain + "\n", plain}) command.add_arguments(text);
    EXPECT_EQ(to_json(command), R"({"shell":true,"arguments":[")" + plain + R"(",")" + plain +
                                    R"(\u000a",")" + plain + R"("]})");
  }
}

TEST(Json, ADefaultIsWrittenOnceAndAtItsPlace) {
  CommandInfo command;
  command.set_value("v");
  command.add_arguments("a");
  EXPECT_EQ(to_json(command), R"({"value":"v","shell":true,"arguments":["a"]})");
  command.set_shell(false);
  EXPECT_EQ(to_json(command), R"({"value":"v","shell":false,"arguments":["a"]})");
}

TEST(Json, AnUnknownValueAfterAListOfAnEnumIsLeftOut) {
  mesos::v1::CapabilityInfo list;
  list.add_capabilities(mesos::v1::CapabilityInfo::CHOWN);
  list.mutable_unknown_fields()->AddVarint(mesos::v1::CapabilityInfo::kCapabilitiesFieldNumber, 99);
  EXPECT_EQ(to_json(list), R"({"capabilities":["CHOWN"]})");
}

TEST(Json, DefaultsAreWrittenUnlessDeprecated) {
  FrameworkInfo info;
  info.set_user("u");
  info.set_name("n");
  EXPECT_EQ(to_json(info), R"({"user":"u","name":"n","failover_timeout":0,"checkpoint":false})");
}

TEST(Json, InfinityIsWrittenAsInMesos) {
  FrameworkInfo info;
  info.set_user("u");
  info.set_name("n");
  info.set_failover_timeout(std::numeric_limits<double>::infinity());
  EXPECT_THAT(to_json(info), HasSubstr(R"("failover_timeout":Infinity)"));
  EXPECT_EQ(read<FrameworkInfo>(R"({"user":"u","name":"n","failover_timeout":"Infinity"})")
                .failover_timeout(),
            info.failover_timeout());
}

TEST(Json, DeviationsOfKnownClientsAreAccepted) {
  const auto info = read<FrameworkInfo>(
      R"({"user": "u", "name": "n", "roles": "one", "failover_timeout": "2.5", "checkpoint": "true",
          "id": null, "capabilities": [{"type": "OF_TOMORROW"}], "of_tomorrow": {"a": [1]}})");
  EXPECT_THAT(info.roles(), testing::ElementsAre("one"));
  EXPECT_EQ(info.failover_timeout(), 2.5);
  EXPECT_TRUE(info.checkpoint());
  EXPECT_FALSE(info.has_id());
  EXPECT_FALSE(info.capabilities(0).has_type());
  EXPECT_EQ(read<Value_Range>(R"({"begin": "1", "end": 2.0})").end(), 2U);
}

TEST(Json, RefusalsNameTheField) {
  EXPECT_EQ(refusal<FrameworkInfo>(R"({"name": "n"})"), "user: missing");
  EXPECT_EQ(refusal<FrameworkInfo>(R"({"user": 1})"), "user: expected a string, not 1");
  EXPECT_EQ(refusal<FrameworkInfo>(R"({"user": ["u"]})"), R"(user: expected one value, not ["u"])");
  EXPECT_EQ(refusal<FrameworkInfo>(R"({"labels": {"labels": [{"key": "a"}, {"key": {}}]}})"),
            "labels.labels[1].key: expected a string, not {}");
  EXPECT_EQ(refusal<FrameworkInfo>(R"({"offer_filters": {"eng": 1}})"),
            R"(offer_filters["eng"]: expected an object, not 1)");
  EXPECT_EQ(refusal<Value_Range>(R"({"begin": -1})"),
            "begin: expected an integer from 0 to 2^64-1, not -1");
  EXPECT_EQ(refusal<Value_Range>(R"({"begin": 1.5})"),
            "begin: expected an integer from 0 to 2^64-1, not 1.5");
  EXPECT_EQ(refusal<ExecutorInfo>(R"({"data": "?"})"),
            R"(data: expected bytes in base64, not "?")");
  EXPECT_EQ(refusal<mesos::v1::Value>(R"({"type": "NUMBER"})"),
            R"(type: expected SCALAR, RANGES, SET or TEXT, not "NUMBER")");
  EXPECT_EQ(refusal<FrameworkInfo>("[]"), "expected an object, not []");
  EXPECT_EQ(refusal<FrameworkInfo>(R"({"user": })"),
            "invalid JSON: column 10: expected a JSON value");
  EXPECT_THAT(refusal<FrameworkInfo>(std::string(2000, '[')),
              testing::AllOf(HasSubstr("invalid JSON: "), testing::Not(HasSubstr("at most"))));
  EXPECT_THAT(refusal<FrameworkInfo>(std::string((1U << 20U) + 1, ' ')),
              testing::AllOf(HasSubstr("invalid JSON: "), testing::Not(HasSubstr("at most"))));
}

}  // namespace
}  // namespace meseta::api::json_test
