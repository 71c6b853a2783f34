#include "cli/flags/json_flag.hpp"

#include <gtest/gtest.h>

#include "engine/authorizer/acls_json.hpp"
#include "tests/cli/program.hpp"

namespace meseta::cli {
namespace {

JsonOfFlag in_file(const std::string& text) {
  return {.text = text, .flag = "--acls", .file = "acls.json"};
}
JsonOfFlag in_flag(const std::string& text) { return {.text = text, .flag = "--acls", .file = ""}; }

template <class T>
std::string described(const JsonOfFlag& json, Result<T> parsed) {
  return parsed ? "no error" : json.describe(parsed.error().message);
}

TEST(JsonFlag, ErrorsInFilesNameLineAndColumn) {
  const auto of = [](const std::string& text) {
    return described(in_file(text), parse_acls_json(text));
  };
  EXPECT_EQ(of("{\n  \"permissive\": true,\n}"),
            "--acls: acls.json:2:21: unexpected ',' before '}'; expected no comma after the last "
            "item");
  EXPECT_EQ(of("{\n\n \"run_task\": []}"),
            "--acls: acls.json:3:14: acls: unknown action 'run_task'; expected permissive or an "
            "action such as run_tasks");
  // Columns count characters: the umlaut has two bytes.
  EXPECT_EQ(of("{\"\xc3\xbc\": []}").substr(0, 23), "--acls: acls.json:1:7: ");
  EXPECT_EQ(of("").substr(0, 23), "--acls: acls.json:1:1: ");
}

TEST(JsonFlag, ErrorsWithoutAColumnArePlacedByTheirField) {
  const std::string text = "{\"limits\": [{\"principal\": \"a\"},\n {\"principal\": \"a\"}]}";
  EXPECT_EQ(in_file(text).describe("limits[1].principal: listed twice"),
            "--acls: acls.json:2:16: limits[1].principal: listed twice");
  EXPECT_EQ(in_file(text).describe("limits[1].qps: missing"),
            "--acls: acls.json:2:2: limits[1].qps: missing");
  EXPECT_EQ(in_file(text).describe("acls.limits[0]: empty"),
            "--acls: acls.json:1:13: acls.limits[0]: empty");
  for (const char* const other : {"something: is wrong", "no colon", "[x]: odd", "column x: odd"}) {
    EXPECT_EQ(in_file(text).describe(other), "--acls: acls.json: " + std::string(other));
  }
}

TEST(JsonFlag, ErrorsInTheFlagItselfNameTheColumn) {
  EXPECT_EQ(described(in_flag("{\"a\" 1}"), parse_acls_json("{\"a\" 1}")),
            "--acls: column 6: expected ':' after a field's name");
  EXPECT_EQ(described(in_flag("{\n\"a\" 1}"), parse_acls_json("{\n\"a\" 1}")),
            "--acls: line 2, column 5: expected ':' after a field's name");
  EXPECT_EQ(in_flag("{\"a\": 1}").describe("a: odd"), "--acls: a: odd");
}

std::string refused(const std::string& name, const std::string& value) {
  const auto json = json_of_flag(name, value);
  if (!json) return json.error().message;
  const auto valid = check_json(*json);
  return valid ? "no error" : valid.error().message;
}

TEST(JsonFlag, AMissingFileIsNamedUnlessItMayBeASecret) {
  EXPECT_EQ(refused("acls", "/no/such.json"),
            "--acls: cannot read /no/such.json: No such file or directory; expected a readable "
            "file, or JSON");
  EXPECT_EQ(refused("credentials", "file:///no/such.json").substr(0, 41),
            "--credentials: cannot read /no/such.json:");
  EXPECT_EQ(refused("credentials", "alice:wonderland"),
            "--credentials: the value is neither JSON nor a readable file");
}

TEST(JsonFlag, ErrorsDoNotQuoteSecrets) {
  EXPECT_EQ(refused("credential", "{\"secret\": wonderland}"),
            "--credential: column 12: invalid value");
  EXPECT_EQ(refused("credential", "{\"wonderland\": 1, \"wonderland\": 2}"),
            "--credential: column 19: a field is listed twice");
  const Scratch scratch;
  const std::string path = scratch.write("old.txt", "alice wonderland\n");
  EXPECT_EQ(refused("credentials", path),
            "--credentials: " + path + ":1:1: invalid JSON; expected '{'");
}

TEST(JsonFlag, FilesAreReadInTheEncodingsOfEditors) {
  const Scratch scratch;
  for (const std::string& text :
       {std::string("\xEF\xBB\xBF{}"), std::string("\xFF\xFE{\0}\0", 6)}) {
    const auto json = json_of_flag("acls", scratch.write("acls.json", text));
    ASSERT_TRUE(json) << json.error().message;
    EXPECT_EQ(json->text, "{}");
  }
  const std::string path = scratch.write("acls.json", "{\"B\xFCro\": 1}");
  EXPECT_EQ(refused("acls", path), "--acls: " + path + ":1:4: the text is not valid UTF-8");
}

}  // namespace
}  // namespace meseta::cli
