#include "modules/loader/descriptor_check.hpp"

#include <gtest/gtest.h>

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
  EXPECT_EQ(checked([](ModuleHead& head) { head.api_version = "2"; }),
            "it uses API version '2', but this program uses 1; build it with Meseta 1.2.3");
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

TEST(DescriptorCheck, VersionsWithTheSameLayoutNeedNoCompatible) {
  ModuleHead head{.program_version = "0.1.0", .kind = "hook", .author = "", .description = ""};
  EXPECT_TRUE(check_descriptor(head, "0.2.0"));
  EXPECT_TRUE(check_descriptor(head, MESETA_VERSION)) << "extend kSameLayoutTo, if that is true";
  EXPECT_FALSE(check_descriptor(head, "1.0.0"));
  head.program_version = "0.2.0";
  EXPECT_FALSE(check_descriptor(head, "0.1.0"));
}

TEST(DescriptorCheck, CompatibleCannotAllowALaterVersionOrOneBeforeItsKind) {
  EXPECT_EQ(built_with("1.10.0", yes),
            "it was built with Meseta 1.10.0, which is newer than this program; build it with "
            "Meseta 1.2.3");
  EXPECT_EQ(built_with("0.0.9", yes),
            "it was built with Meseta 0.0.9, but this kind of module requires 0.1.0 or later; "
            "build it with Meseta 1.2.3");
}

TEST(DescriptorCheck, CompatibleCanRefuse) {
  EXPECT_EQ(built_with("1.2.3", [] { return false; }),
            "its compatible() function reports that it cannot run here");
  EXPECT_EQ(built_with("1.2.3", []() -> bool { throw std::runtime_error("no"); }),
            "compatible() threw an exception: no");
}

}  // namespace
}  // namespace meseta::descriptor_check_test
