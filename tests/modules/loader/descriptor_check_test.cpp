#include "modules/loader/descriptor_check.hpp"

#include <gtest/gtest.h>

#include <cstdlib>
#include <stdexcept>
#include <string>

#include "tests/builders/resources.hpp"

namespace meseta::descriptor_check_test {
namespace {

// What the program 1.2.3 says of a valid descriptor after `change`.
template <class Change>
std::string checked(Change change) {
  ModuleHead head{.program_version = "1.2.3", .kind = "allocator", .author = "", .description = ""};
  change(head);
  return refusal(check_descriptor(head, "1.2.3"));
}

std::string built_with(const char* version, bool (*compatible)() = nullptr) {
  return checked([&](ModuleHead& head) {
    head.program_version = version;
    head.compatible = compatible;
  });
}

bool yes() { return true; }

TEST(DescriptorCheck, NamesEachMissingField) {
  EXPECT_EQ(checked([](ModuleHead&) {}), "");
  for (const auto& [field, name] : {std::pair{&ModuleHead::api_version, "api_version"},
                                    {&ModuleHead::program_version, "program_version"},
                                    {&ModuleHead::kind, "kind"},
                                    {&ModuleHead::author, "author"},
                                    {&ModuleHead::description, "description"}}) {
    EXPECT_EQ(checked([missing = field](ModuleHead& head) { head.*missing = nullptr; }),
              std::string("its descriptor has no ") + name);
  }
}

TEST(DescriptorCheck, RefusesAnotherApiAndUnknownKinds) {
  EXPECT_EQ(checked([](ModuleHead& head) { head.api_version = "3"; }),
            "it uses API version '3', but this program uses 2; build it again with this version of "
            "Meseta");
  EXPECT_EQ(checked([](ModuleHead& head) { head.kind = "sorter"; }),
            "it has the unknown kind 'sorter'; expected one of allocator, authorizer, "
            "authenticator, isolator, containerizer, hook, estimator, qos_controller, anonymous, "
            "secret_resolver");
}

TEST(DescriptorCheck, AVersionHasThreeNumbers) {
  for (const std::string version : {"", "1.2", "1.2.3.4", "1.2.x", "1..3", "1.2.99999999999"}) {
    EXPECT_EQ(built_with(version.c_str(), yes),
              "its program version is '" + version + "'; expected a version such as 1.2.3");
  }
}

TEST(DescriptorCheck, AnEarlierVersionNeedsCompatible) {
  EXPECT_EQ(built_with("1.2.2"),
            "it was built with Meseta 1.2.2 and has no compatible(); build it with Meseta 1.2.3");
  EXPECT_EQ(built_with("1.2.2", yes), "");
  EXPECT_EQ(built_with("0.1.0", yes), "");
}

TEST(DescriptorCheck, CompatibleCannotAllowAnOlderApi) {
  const ModuleHead head{.api_version = "1",
                        .kind = "hook",
                        .author = "",
                        .description = "",
                        .compatible = [] -> bool { std::abort(); }};
  EXPECT_EQ(refusal(check_descriptor(head, MESETA_VERSION)),
            "it uses API version '1', but this program uses 2; build it again with this version of "
            "Meseta");
}

TEST(DescriptorCheck, AFileWithModulesNeedsTheMarkOfThisApi) {
  const std::string library = "\177ELF Meseta-M ";
  EXPECT_TRUE(check_library_file(library + kModuleApiMark + '\0'));
  EXPECT_FALSE(check_library_file(library));
  EXPECT_FALSE(check_library_file(library + kModuleApiMark + '0' + '\0'));
  EXPECT_TRUE(check_library_file("\177ELF without modules"));
  EXPECT_TRUE(check_library_file("A text about Meseta-Modules"));
}

TEST(DescriptorCheck, CompatibleCannotAllowALaterVersion) {
  EXPECT_EQ(built_with("1.10.0", yes),
            "it was built with Meseta 1.10.0, which is newer than this program; build it with "
            "Meseta 1.2.3");
}

TEST(DescriptorCheck, CompatibleCanRefuse) {
  EXPECT_EQ(built_with("1.2.3", [] { return false; }),
            "its compatible() function reports that it cannot run here");
  EXPECT_EQ(built_with("1.2.3", []() -> bool { throw std::runtime_error("no"); }),
            "compatible() threw an exception: no");
}

}  // namespace
}  // namespace meseta::descriptor_check_test
