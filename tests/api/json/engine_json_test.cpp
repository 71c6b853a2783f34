// The engine has its own JSON reader (docs/contributors/design.md). These tests compare it with
// simdjson.
#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>
#include <simdjson.h>

#include <string>
#include <string_view>
#include <vector>

#include "engine/resources/json_value.hpp"

namespace meseta {
namespace {

constexpr std::string_view kJson =
    R"( {"a": [1, -0.5e+3, true, null, []], "b": {"c": "\u00e9\n\ud83d\ude00", "d": false}} )";

bool is_json(const std::string& text) {
  simdjson::dom::parser parser;
  return parser.parse(text).error() == simdjson::SUCCESS;
}

RC_GTEST_PROP(EngineJson, AcceptsTheSameTextsAsSimdjson, ()) {
  std::string text(kJson);
  const auto at = *rc::gen::inRange<std::size_t>(0, text.size());
  const auto cut = *rc::gen::inRange<std::size_t>(0, 3);
  // One byte only, so that no number becomes too large for simdjson.
  const char put = *rc::gen::elementOf(std::string("[]{}\":,\\u0d8e1.-+ tn"));
  text.replace(at, cut, *rc::gen::inRange<std::size_t>(0, 2), put);
  const auto read = parse_json(text);
  // simdjson accepts a field that occurs twice.
  if (!read && read.error().message.ends_with("occurs twice")) return;
  RC_CLASSIFY(read.has_value());
  RC_ASSERT(read.has_value() == is_json(text));
}

RC_GTEST_PROP(EngineJson, ReadsTheSameStringsAsSimdjson, ()) {
  const auto parts = *rc::gen::container<std::vector<std::string>>(rc::gen::element<std::string>(
      "a", " ", "\xc3\xa9", R"(\n)", R"(\/)", R"(\")", R"(\\)", R"(\u0041)", R"(\u00E9)",
      R"(\u20ac)", R"(\ud83d\ude00)", R"(\ud83d)", R"(\ude00)", R"(\x)", R"(\u12)", "\t"));
  std::string text = "\"";
  for (const std::string& part : parts) text += part;
  text += "\"";
  const auto read = parse_json(text);
  simdjson::dom::parser parser;
  std::string_view theirs;
  const bool known = parser.parse(text).get(theirs) == simdjson::SUCCESS;
  RC_ASSERT(read.has_value() == known);
  if (known) RC_ASSERT(read->text == theirs);
}

}  // namespace
}  // namespace meseta
