#include "model/reader/reduction.hpp"

#include <gtest/gtest.h>

#include <string>

#include "engine/base/number_text.hpp"
#include "text/yaml_text.hpp"

namespace meseta {
namespace {

// The smallest text that `still_does` accepts, and the number of its calls.
struct Reduced {
  std::string text;
  int asked = 0;
};

Reduced reduced(const std::string& text, const StillDoes& still_does, int asked_max = 1'000'000) {
  auto root = parse_yaml(text, {.file = "s.yaml", .overrides = {}});
  EXPECT_TRUE(root.has_value());
  Reduced result;
  reduce(
      *root,
      [&](const YamlNode& smaller) {
        ++result.asked;
        return still_does(smaller);
      },
      [&] { return result.asked >= asked_max; });
  result.text = yaml_text(*root);
  return result;
}

bool has(const YamlNode& root, const std::string& part) {
  return yaml_text(root).find(part) != std::string::npos;
}

TEST(Reduction, KeepsOnlyWhatItTakes) {
  std::string text = "list:\n";
  for (int i = 100; i < 200; ++i) text += "  - {name: x" + std::to_string(i) + ", odd: yes}\n";
  const Reduced two = reduced(text + "other: {a: 1}\n", [](const YamlNode& root) {
    return has(root, "x117") && has(root, "x164");
  });
  EXPECT_EQ(two.text, "list:\n  - {name: x117}\n  - {name: x164}\n");
  EXPECT_LT(two.asked, 150);
}

TEST(Reduction, MakesNumbersAndDurationsSmaller) {
  const Reduced small = reduced("count: 1000\nfor: 1h\n", [](const YamlNode& root) {
    const YamlNode* const count = root.find("count");
    const YamlNode* const lasts = root.find("for");
    return count != nullptr && lasts != nullptr && std::stoi(count->text) >= 37 &&
           parse_duration(lasts->text).value_or(0) >= 1'000'000'000;
  });
  EXPECT_EQ(small.text, "{count: 37, for: 1s}\n");
}

TEST(Reduction, LeavesTextsAlone) {
  const auto keeps_a = [](const YamlNode& root) { return root.find("a") != nullptr; };
  EXPECT_EQ(reduced("a: \"1000\"\n", keeps_a).text, "{a: \"1000\"}\n");
}

TEST(Reduction, StopsWhenItIsTold) {
  const auto all = [](const YamlNode&) { return true; };
  EXPECT_EQ(reduced("a: 5\nb: 6\n", all, 1).asked, 1);
}

}  // namespace
}  // namespace meseta
