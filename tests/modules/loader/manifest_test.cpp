#include "modules/loader/manifest.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tests/builders/resources.hpp"

namespace meseta::manifest_test {
namespace {

TEST(Manifest, HasTheFormOfMesos) {
  const auto libraries = parse_manifest(R"({"libraries": [
      {"file": "lib/liba.so", "modules": [{"name": "a_1", "parameters": [{"key": "k", "value": "v"}]}]},
      {"name": "b"}]})");
  ASSERT_EQ(refusal(libraries), "");
  ASSERT_EQ(libraries->size(), 2U);
  EXPECT_EQ(libraries->at(0).file, "lib/liba.so");
  EXPECT_EQ(libraries->at(0).modules.at(0).name, "a_1");
  EXPECT_EQ(libraries->at(0).modules.at(0).parameters, (ModuleParameters{{"k", "v"}}));
  EXPECT_EQ(libraries->at(1).name, "b");
}

TEST(Manifest, EachErrorHasItsColumn) {
  const std::string in_library = R"({"libraries": [{"name": "a", "modules": [)";
  for (const auto& [json, error] : std::initializer_list<std::pair<std::string, std::string>>{
           {"[]", "column 1: the list of modules must be an object"},
           {R"({"librarys": []})", "column 14: unknown field 'librarys'; expected libraries"},
           {R"({"libraries": {}})", "column 15: 'libraries' must be an array"},
           {R"({"libraries": [{}]})", "column 16: a library needs a 'file' or a 'name'"},
           {R"({"libraries": [{"file": 1}]})",
            "column 25: 'file' must be a string without null bytes"},
           {R"({"libraries": [{"file": "a\u0000"}]})",
            "column 25: 'file' must be a string without null bytes"},
           {in_library + R"({"name": "a-b"}]}]})",
            "column 42: a module has the name 'a-b'; expected its symbol name, made of letters, "
            "digits and '_'"},
           {in_library + R"({"name": "a", "parameters": [{"key": "k"}]}]}]})",
            "column 71: a parameter needs a 'key' and a 'value'"}}) {
    EXPECT_EQ(refusal(parse_manifest(json)), error) << json;
  }
}

TEST(Manifest, ANameIsThatOfASymbol) {
  EXPECT_TRUE(is_module_name(std::string(255, 'a')));
  EXPECT_FALSE(is_module_name(std::string(256, 'a')));
  EXPECT_FALSE(is_module_name(""));
  EXPECT_FALSE(is_module_name("1a"));
}

}  // namespace
}  // namespace meseta::manifest_test
