#include "text/yaml_text.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta::yaml_text_test {
namespace {

YamlNode parse(const std::string& text) {
  auto root = parse_yaml(text, {.file = "s.yaml", .overrides = {}});
  EXPECT_TRUE(root.has_value()) << root.error().message;
  return root.value_or(YamlNode{});
}

void expect_same(const YamlNode& left, const YamlNode& right) {
  EXPECT_EQ(left.kind, right.kind);
  EXPECT_EQ(left.text, right.text);
  EXPECT_EQ(left.quoted, right.quoted);
  ASSERT_EQ(left.items.size(), right.items.size());
  for (std::size_t i = 0; i < left.items.size(); ++i) expect_same(left.items[i], right.items[i]);
  ASSERT_EQ(left.entries.size(), right.entries.size());
  for (std::size_t i = 0; i < left.entries.size(); ++i) {
    EXPECT_EQ(left.entries[i].key, right.entries[i].key);
    expect_same(left.entries[i].value, right.entries[i].value);
  }
}

TEST(YamlText, IsReadAsTheSameTree) {
  for (const char* text :
       {"a: 1\n", "a: \"1\"\n", "a: 'x: y, [z] #'\n", "a: []\nb: {}\nc:\n",
        "list:\n  - {name: rack, resources: \"cpus:16;ports:[31000-32000]\"}\n  - [1, [2, 3]]\n",
        "goals:\n  - launch_latency.p99 < 5s for web\n  - tasks.lost == 0\n",
        "a:\n  b:\n    c: {d: 1 in 200, e: 5%, f: \"*\"}\n"}) {
    const YamlNode tree = parse(text);
    expect_same(parse(yaml_text(tree)), tree);
  }
}

TEST(YamlText, HasSmallMapsOnOneLine) {
  EXPECT_EQ(yaml_text(parse("faults:\n  - at: 5m\n    kind: lose\n")),
            "faults:\n  - {at: 5m, kind: lose}\n");
}

}  // namespace
}  // namespace meseta::yaml_text_test
