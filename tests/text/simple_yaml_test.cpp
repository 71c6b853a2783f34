#include "text/simple_yaml.hpp"

#include <gtest/gtest.h>

#include <cstdint>
#include <initializer_list>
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
  std::string text =
      Sources().describe(node.place) + describe(node) + node.text + (node.quoted ? "q(" : "(");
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

// Texts that are simple, or nearly so.
class DrawnYaml {
 public:
  explicit DrawnYaml(std::uint64_t seed) : state_(seed) {}

  std::string block(std::size_t indent, bool is_list) {
    std::string text;
    for (std::size_t left = 1 + below(3); left > 0; --left) {
      text += is_list ? "- " : word() + ": ";
      const std::size_t form = below(indent < 6 ? 5 : 3);
      const std::size_t inner = indent + (form == 4 && is_list ? 2 : below(5));
      if (form == 3 || (form == 4 && !is_list)) text += "\n" + std::string(inner, ' ');
      text += form < 3 ? flow(0) : block(inner, below(3) == 0);
      text += any({"\n", "\n", " \n\n", " # a: [\n", "\n#\n", "\n     # \xC3\xA9\n"});
      if (left > 1) text.append(indent + below(30) / 29, ' ');
    }
    return text;
  }

 private:
  std::size_t below(std::size_t end) {
    state_ = state_ * 6364136223846793005U + 1442695040888963407U;
    return (state_ >> 33U) % end;
  }
  std::string any(std::initializer_list<const char*> texts) {
    return texts.begin()[below(texts.size())];
  }

  std::string word() {
    if (below(200) == 0) return std::string(990 + below(50), 'k');
    if (below(40) == 0)
      return any({"null", "Null", "NULL", "~", "a b", "a:b", "a#", "---", "<<", ""});
    if (below(3) > 0)
      return any({"a", "b", "c", "d", "-1", "-e", "0.5", "x/y_", "z-", "nULL", "true"});
    return '"' +
           any({"", "a", " a  ", "null", "<<", " # ", ": ", "]}, '", "\x7F", "\xC2\x85",
                "\xE2\x80\xA8", "\xEF\xBB\xBF"}) +
           '"';
  }

  std::string flow(int depth) {
    const std::size_t form = depth < 3 ? below(4) : 3;
    if (form > 1) return word();
    std::string text = form == 0 ? "[" : "{";
    for (std::size_t left = below(4); left > 0; --left) {
      text += any({"", "", " ", " ", "\n", "\n  ", "\n         ", " # ]\n "});
      if (form == 1) text += word() + ": ";
      text += flow(depth + 1) + (left > 1 ? "," : "");
    }
    return text + (form == 0 ? "]" : "}");
  }

  std::uint64_t state_;
};

TEST(SimpleYaml, EachDrawnTextIsDeclinedOrReadAsByTheLibrary) {
  std::uint64_t read = 0;
  for (std::uint64_t seed = 0; seed < 5000 && !HasFailure(); ++seed) {
    const std::string text = DrawnYaml(seed).block(0, seed % 3 == 0).substr(0, 8000);
    if (parse_simple_yaml(text)) ++read;
    expect_same_tree(text);
  }
  EXPECT_GT(read, 1000U);
}

TEST(SimpleYaml, TheLibraryReadsALargeTextButDoesNotHoldIt) {
  std::string lines;
  std::string brackets = "[";
  const std::string value = "'" + std::string(1 << 16, 'x') + "'";
  for (int i = 0; i < 66; ++i) {
    lines += "- " + value + "\n";
    brackets += value + ",";
  }
  EXPECT_TRUE(parse_yaml(lines, {}));
  const auto refused = parse_yaml(brackets + "]", {});
  ASSERT_FALSE(refused);
  EXPECT_NE(refused.error().message.find("larger than 4 MiB"), std::string::npos);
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
