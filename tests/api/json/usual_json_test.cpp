#include "api/json/usual_json.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "api/json/json.hpp"
#include "mesos/v1/scheduler/scheduler.pb.h"
#include "tests/api/messages.hpp"

namespace meseta::api::usual_json_test {
namespace {

using google::protobuf::Message;

// Whether the text is usual. If so, the general reader must have the same result.
bool is_usual(const std::string& text, const Message& type) {
  simdjson::dom::parser parser;
  simdjson::dom::element json;
  if (parser.parse(text).get(json) != simdjson::SUCCESS) return false;
  const std::unique_ptr<Message> usual(type.New());
  if (!read_json_fast(json, *usual)) {
    EXPECT_EQ(usual->ByteSizeLong(), 0U) << text;
    return false;
  }
  const std::unique_ptr<Message> general(type.New());
  constexpr std::size_t kLongText = 64U << 10U;  // It is left to the general reader.
  EXPECT_TRUE(from_partial_json(text + std::string(kLongText, ' '), *general).has_value()) << text;
  EXPECT_EQ(usual->SerializePartialAsString(), general->SerializePartialAsString()) << text;
  return true;
}

TEST(UsualJson, EachMessageIsReadAsByTheGeneralReaderOrDeclined) {
  std::size_t usual = 0;
  for (const auto* const type : all_messages()) {
    for (const int depth : {0, 2}) {
      const auto message = filled(*type, depth);
      if (is_usual(to_json(*message), *message)) ++usual;
    }
  }
  EXPECT_GT(usual, all_messages().size());
}

TEST(UsualJson, AfterAnyChangeOfOneCharacterItAgreesWithTheGeneralReaderOrDeclines) {
  const std::string task = R"({"name": "a\"b", "data": "AP8=", "task_id": {"value": "t"},
      "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 0.5}},
                    {"ranges": {"range": [{"begin": 0, "end": 18446744073709551615}]}}],
      "command": {"shell": false, "arguments": ["x", ""]}, "labels": null, "of_tomorrow": [1],
      "discovery": {"ports": {"ports": [{"number": 4294967295}]}},
      "kill_policy": {"grace_period": {"nanoseconds": -9223372036854775808}}})";
  const mesos::v1::TaskInfo type;
  ASSERT_TRUE(is_usual(task, type));
  for (std::size_t at = 0; at < task.size(); ++at) {
    for (const char* const replacement : {"", "x", "9", "-", ".", "\"", "{", "}", "[", "="}) {
      is_usual(std::string(task).replace(at, 1, replacement), type);
    }
  }
}

TEST(UsualJson, IntegersMustBeInTheRangeOfTheirField) {
  const mesos::v1::Address type;
  EXPECT_TRUE(is_usual(R"({"port": -2147483648})", type));
  EXPECT_FALSE(is_usual(R"({"port": -2147483649})", type));
  EXPECT_FALSE(is_usual(R"({"port": 2147483648})", type));
}

TEST(UsualJson, AMemberThatComesTwiceIsMerged) {
  EXPECT_TRUE(is_usual(R"({"name": "a", "command": {"value": "v", "arguments": ["1"]},
                           "name": "b", "command": {"user": "u", "arguments": ["2"]}})",
                       mesos::v1::TaskInfo()));
  EXPECT_TRUE(is_usual(R"({"exists": {}, "text_equals": {"value": "v"}, "not_exists": {}})",
                       mesos::v1::scheduler::AttributeConstraint::Predicate()));
}

TEST(UsualJson, LengthsOfSeveralBytesAreRight) {
  for (const std::size_t size : {125, 126, 127, 128, 16'380, 16'381, 16'384}) {
    const std::string value = R"({"value": ")" + std::string(size, 'v') + R"("})";
    EXPECT_TRUE(is_usual(R"({"parent": {"parent": )" + value + R"(}, "value": "last"})",
                         mesos::v1::ContainerID()));
  }
}

TEST(UsualJson, MapsAndVeryDeepMessagesAreLeftToTheGeneralReader) {
  EXPECT_FALSE(is_usual(R"({"limits": [{"key": "cpus"}]})", mesos::v1::TaskInfo()));
  std::string deep;
  for (int level = 0; level < 200; ++level) deep += R"({"value": "v", "parent": )";
  deep += "null" + std::string(200, '}');
  mesos::v1::ContainerID id;
  EXPECT_FALSE(is_usual(deep, id));
  EXPECT_TRUE(from_json(deep, id).has_value());
}

}  // namespace
}  // namespace meseta::api::usual_json_test
