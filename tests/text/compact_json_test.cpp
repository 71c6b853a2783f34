#include "engine/resources/compact_json.hpp"

#include <gtest/gtest.h>

#include <map>
#include <vector>

namespace meseta {
namespace {

TEST(CompactJson, MembersKeepTheirOrder) {
  EXPECT_EQ(json_object({{"b", "1"}, {"a", json_array({"true", "null"})}}),
            R"({"b":1,"a":[true,null]})");
  EXPECT_EQ(json_object({{"only", "1"}}), R"({"only":1})");
}

TEST(CompactJson, ObjectsAndArraysCanBeEmpty) {
  EXPECT_EQ(json_object({}), "{}");
  EXPECT_EQ(json_array({}), "[]");
}

TEST(CompactJson, NamesAreEscapedAndValuesAreConverted) {
  const std::map<std::string, std::string> labels{{"a\"", "\n"}, {"\xff", ""}};
  EXPECT_EQ(json_object(labels, json_quoted), "{\"a\\\"\":\"\\u000a\",\"\xff\":\"\"}");
  EXPECT_EQ(json_array(std::vector<std::string>{"", "x"}, json_quoted), R"(["","x"])");
}

}  // namespace
}  // namespace meseta
