// Scenarios as people write and save them, which mean the same as a clean file.
#include <gtest/gtest.h>

#include <cstdio>
#include <fstream>
#include <string>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"
#include "text/text_encoding.hpp"

namespace meseta::ordinary_files_test {
namespace {

constexpr const char* kClean = R"(name: shop
duration: 1m
cluster:
  - {name: rack, count: 2, resources: "cpus:4;mem:8192"}
frameworks:
  - name: web
    checkpoint: true
    batch: {tasks: 4, task: {resources: "cpus:1;mem:64"}, duration: 10s}
)";

Scenario parse(const std::string& yaml) {
  testing::MemoryFiles files;
  auto made = parse_scenario(yaml, "s.yaml", {}, files);
  EXPECT_TRUE(made) << made.error().message;
  return made ? *std::move(made) : Scenario{};
}

std::string replaced(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

std::string utf16(const std::string& ascii, bool high_first) {
  std::string bytes = high_first ? "\xFE\xFF" : "\xFF\xFE";
  for (const char c : ascii) bytes += high_first ? std::string{'\0', c} : std::string{c, '\0'};
  return bytes;
}

TEST(OrdinaryFiles, WhatIsCommentedOutIsEmpty) {
  const Scenario clean = parse(kClean);
  for (const char* const rest :
       {"goals:\n#  - tasks.finished == 4\n", "faults:\n", "policy:\n#  masters: 3\n",
        "network:\n  latency: 1ms\npolicy:\n  roles:\n  acls:\n"}) {
    Scenario made = parse(std::string(kClean) + rest);
    made.network = clean.network;
    EXPECT_EQ(made, clean) << rest;
  }
}

TEST(OrdinaryFiles, BooleansCanBeginWithACapital) {
  const Scenario clean = parse(kClean);
  for (const char* const yes : {"True", "TRUE"}) {
    EXPECT_EQ(parse(replaced(kClean, "checkpoint: true", std::string("checkpoint: ") + yes)),
              clean);
  }
  EXPECT_FALSE(parse(replaced(kClean, "true", "False")).frameworks.at(0).checkpoint);
  EXPECT_FALSE(
      parse(std::string(kClean) + "policy: {acls: {permissive: False}}\n").policy.acls.permissive);
}

TEST(OrdinaryFiles, AreReadInTheEncodingsOfEditors) {
  const std::string path = ::testing::TempDir() + "ordinary_files_test.yaml";
  const Scenario clean = parse(kClean);
  for (const std::string& text :
       {"\xEF\xBB\xBF" + std::string(kClean), utf16(kClean, true), utf16(kClean, false)}) {
    std::ofstream(path, std::ios::binary) << text;
    const auto made = read_scenario(path, {});
    ASSERT_TRUE(made) << made.error().message;
    EXPECT_EQ(*made, clean);
  }
  std::remove(path.c_str());
}

TEST(TextEncoding, ConvertsAllOfUtf16) {
  // u-umlaut, and a character of two units.
  EXPECT_EQ(utf8_text(std::string("\xFF\xFE\xFC\x00\x3D\xD8\x00\xDE", 8)),
            "\xC3\xBC\xF0\x9F\x98\x80");
  EXPECT_EQ(utf8_text(std::string("\xFE\xFF\xD8\x3D\x00", 5)), "\xEF\xBF\xBD");  // Cut off.
  EXPECT_EQ(utf8_text("\xFF"), "\xFF");
  EXPECT_EQ(utf8_text(""), "");
}

TEST(TextEncoding, CarriageReturnsAloneEndLines) {
  EXPECT_EQ(utf8_text("a\rb\r"), "a\nb\n");
  EXPECT_EQ(utf8_text("a\r\nb\r"), "a\r\nb\r");
}

TEST(TextEncoding, FindsBytesOfOtherEncodings) {
  EXPECT_EQ(find_non_utf8("B\xC3\xBCro"), std::string::npos);
  EXPECT_EQ(find_non_utf8("B\xFCro"), 1U);
  EXPECT_EQ(find_non_utf8("B\xC3"), 1U);
}

}  // namespace
}  // namespace meseta::ordinary_files_test
