#include "engine/resources/json_string.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include "engine/resources/json_value.hpp"
#include "text/text_encoding.hpp"

namespace meseta {
namespace {

std::string readable_string(std::string_view text) {
  std::string json;
  append_json_string<JsonEscapes::Readable>(json, text);
  return json;
}

TEST(JsonString, TheLosslessFormEscapesOnlyWhatJsonForbids) {
  EXPECT_EQ(json_quoted("\"\\\n\x1f\x7fé\xff"), "\"\\\"\\\\\\u000a\\u001f\x7fé\xff\"");
}

TEST(JsonString, TheReadableFormAlsoEscapesDelAndInvalidBytes) {
  EXPECT_EQ(readable_string("\"\\\n\x1f\x7fé\xff"), R"("\"\\\n\u001f\u007fé\ufffd")");
}

TEST(JsonString, ACharacterThatIsCutShortDoesNotHideAQuote) {
  EXPECT_EQ(readable_string("\xe2\x82\""), R"("\ufffd\ufffd\"")");
}

RC_GTEST_PROP(JsonStringProperty, AnyBytesReadBackFromTheLosslessForm, (const std::string& text)) {
  RC_ASSERT(parse_json(json_quoted(text)).value().text == text);
}

RC_GTEST_PROP(JsonStringProperty, BothWaysToUtf8GiveTheSameText, (const std::string& text)) {
  std::string repaired;
  append_json_as_utf8(repaired, json_quoted(text));
  const std::string read = parse_json(readable_string(text)).value().text;
  RC_ASSERT(parse_json(repaired).value().text == read);
  RC_ASSERT(find_non_utf8(read) == std::string::npos);
}

}  // namespace
}  // namespace meseta
