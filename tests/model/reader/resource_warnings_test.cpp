#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "model/reader/reader.hpp"
#include "tests/model/reader/memory_files.hpp"

namespace meseta::resource_warnings_test {
namespace {

// The warnings for these resources of an agent and a task.
std::string warnings(const std::string& agent, const std::string& task) {
  testing::MemoryFiles files;
  std::vector<std::string> found;
  const auto scenario = parse_scenario(
      "name: s\ncluster: [{name: a, count: 1, resources: \"" + agent +
          "\"}]\nframeworks: [{name: f, batch: {tasks: 1, duration: 1s, task: {resources: \"" +
          task + "\"}}}]\n",
      "s.yaml", {}, files, &found);
  if (!scenario) return scenario.error().message;
  std::string text;
  for (const std::string& warning : found) text.append(warning).append("\n");
  return text;
}

TEST(ResourceWarnings, AMisspeltResourceOfAgents) {
  EXPECT_EQ(warnings("cpu:4;mem:8192", "cpus:1;mem:64"),
            "s.yaml:2:42: no task needs the resource 'cpu'; did you mean 'cpus'?\n");
  EXPECT_EQ(warnings("cpus:4;memory:8192", "cpus:1"),
            "s.yaml:2:42: no task needs the resource 'memory'; did you mean 'mem'?\n");
}

TEST(ResourceWarnings, AResourceOfTasksThatNoAgentHas) {
  EXPECT_EQ(warnings("cpus:4;mem:8192", "cpu:1;mem:64"),
            "s.yaml:3:74: no agent has the resource 'cpu', so these tasks "
            "cannot run; did you mean 'cpus'?\n");
  EXPECT_EQ(warnings("cpus:4", "cpus:1;licences:1"),
            "s.yaml:3:74: no agent has the resource 'licences', so these "
            "tasks cannot run\n");
}

TEST(ResourceWarnings, CustomResourcesAreAllowed) {
  EXPECT_EQ(warnings("cpus:4;licences:2;ports:[1-9]", "cpus:1;licences:1"), "");
  EXPECT_EQ(warnings("cpus:4;bandwidth:1000;fpgas:2", "cpus:1"), "");
}

}  // namespace
}  // namespace meseta::resource_warnings_test
