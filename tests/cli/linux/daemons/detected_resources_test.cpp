#include "cli/linux/daemons/detected_resources.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "engine/resources/text_form.hpp"

namespace meseta::cli {
namespace {

// The names of an agent's resources, with their roles.
std::vector<std::string> names(const std::string& text, const std::string& role = "*") {
  const CommandLine line{.flags = {{.name = "resources", .value = "ENTRIES"}}};
  const std::vector<std::string> arguments{"--resources=" + text};
  Daemon::Options options{
      .work = "/", .resources = *parse_resources(text, role), .default_role = role};
  if (const auto added = add_detected(*parse_flags(line, arguments), options); !added) {
    return {added.error().message};
  }
  std::vector<std::string> names;
  options.resources.for_each([&](const Resource& resource) {
    const std::string entry = to_string(resource);
    names.push_back(entry.substr(0, entry.find(':')));
  });
  return names;
}

using ::testing::UnorderedElementsAre;

TEST(DetectedResources, AreThoseThatAreNotListed) {
  EXPECT_THAT(names("ports:[31000-32000]"), UnorderedElementsAre("cpus", "disk", "mem", "ports"));
  EXPECT_THAT(names(R"([{"name": "ports", "type": "RANGES",
                         "ranges": {"range": [{"begin": 1, "end": 21}]}}])"),
              UnorderedElementsAre("cpus", "disk", "mem", "ports"));
  EXPECT_THAT(names("network:1000"),
              UnorderedElementsAre("cpus", "disk", "mem", "network", "ports"));
}

TEST(DetectedResources, AnEmptyResourceIsListedToo) {
  EXPECT_THAT(names("disk:0;ports:[]\nmem:64"), UnorderedElementsAre("cpus", "mem"));
  EXPECT_THAT(
      names("cpus:0;mem:0;disk:0;ports:[]"),
      UnorderedElementsAre("--resources: 'cpus:0;mem:0;disk:0;ports:[]': expected at least one "
                           "resource that is not empty"));
}

TEST(DetectedResources, HaveTheDefaultRole) {
  EXPECT_THAT(names("cpus(ads):8;ports:[1-2]", "eng"),
              UnorderedElementsAre("cpus(ads)", "disk(eng)", "mem(eng)", "ports(eng)"));
}

}  // namespace
}  // namespace meseta::cli
