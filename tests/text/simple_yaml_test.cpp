#include "text/simple_yaml.hpp"

#include <gtest/gtest.h>

#include <string>

namespace meseta {
namespace {

// So short that parse_yaml() gives it to yaml-cpp.
constexpr std::string_view kSimpleSample = R"(# A cluster.
name: c  # Its name.
cluster:
  - name: a-1
    labels: {".zone": b, a/b: ""}

    names: [x, "y z",
            -1]
  - {per: [], all: [{}]}
policy:
  more:
    - 0.5
)";

std::string with_places(const YamlNode& node) {
  std::string text = Sources().describe(node.place) + describe(node) + (node.quoted ? "q(" : "(");
  for (const YamlNode& item : node.items) text += with_places(item);
  for (const YamlEntry& entry : node.entries)
    text += Sources().describe(entry.place) + entry.key + with_places(entry.value);
  return text + ")";
}

void expect_same_tree(const std::string& text) {
  const auto simple = parse_simple_yaml(text);
  if (!simple) return;
  const auto full = parse_yaml(text, {});
  EXPECT_EQ(with_places(*simple), full ? with_places(*full) : full.error().message) << text;
}

TEST(SimpleYaml, EachChangedTextIsDeclinedOrReadAsByTheLibrary) {
  ASSERT_TRUE(parse_simple_yaml(kSimpleSample));
  for (std::size_t at = 0; at <= kSimpleSample.size(); ++at) {
    expect_same_tree(std::string(kSimpleSample.substr(0, at)));
    for (const char* const put :
         {"",   " ",  "\n", "\r",   "\t",        "#",       " #",      ":",  ": ",
          "-",  "- ", ",",  "[",    "]",         "{",       "}",       "\"", "'",
          "\\", "&",  "a",  "null", "name: d\n", "\n---\n", "\xC3\xA9"}) {
      for (const std::size_t cut : {0U, 1U, 2U, 12U})
        expect_same_tree(std::string(kSimpleSample).replace(at, cut, put));
    }
  }
}

TEST(SimpleYaml, TheDepthHasTheSameLimit) {
  const auto nested = [](std::size_t lists) {
    return "a: " + std::string(lists, '[') + std::string(lists, ']');
  };
  EXPECT_TRUE(parse_simple_yaml(nested(kYamlDepthMax - 1)));
  EXPECT_FALSE(parse_simple_yaml(nested(kYamlDepthMax)));
}

}  // namespace
}  // namespace meseta
