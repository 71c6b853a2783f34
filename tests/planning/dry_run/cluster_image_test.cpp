#include "planning/dry_run/cluster_image.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"

namespace meseta::planning {
namespace {

// The agent `a` uses 3 CPUs, and shows a task with 1. A hidden role has reserved all of `b`.
constexpr const char* kImageState = R"({
  "flags": {"preemption": "true"},
  "slaves": [
    {"id": "a", "hostname": "one", "pid": "slave(1)@10.0.0.1:5051", "active": true,
     "domain": {"fault_domain": {"region": {"name": "eu"}, "zone": {"name": "x"}}}},
    {"id": "b", "hostname": "two", "active": true}],
  "frameworks": [{"id": "f", "name": "batch", "roles": ["*"],
                  "tasks": [{"id": "t", "state": "TASK_RUNNING", "priority": -3}]}]})";
constexpr const char* kImageAnswer = R"({"get_state": {
  "get_tasks": {"tasks": [
    {"task_id": {"value": "t"}, "framework_id": {"value": "f"}, "agent_id": {"value": "a"},
     "state": "TASK_RUNNING",
     "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 1}}]}]},
  "get_agents": {"agents": [
    {"agent_info": {"id": {"value": "a"}},
     "total_resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 4}}],
     "allocated_resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 3}}]},
    {"agent_info": {"id": {"value": "b"},
                    "resources": [{"name": "cpus", "type": "SCALAR", "scalar": {"value": 4}}]}}]}}})";
constexpr const char* kImageRoles =
    R"({"roles": [{"name": "shop", "weight": 2, "quota": {"limit": {"cpus": 1.5}}}]})";

Result<ClusterImage> image_with_roles(const char* roles) {
  const std::map<std::string, std::string> pages{
      {"/state", kImageState}, {"GET_STATE", kImageAnswer}, {"/roles", roles}};
  simdjson::dom::parser parser;
  const auto ask = [&](const std::string& what) -> Result<Json> {
    if (!pages.contains(what)) return refuse("forbidden");
    return parser.parse(pages.at(what)).value();
  };
  return read_cluster_image(ask, Time{});
}

TEST(ClusterImage, JoinsThePagesOfAMaster) {
  const ClusterImage image = unwrap(image_with_roles(kImageRoles));

  ASSERT_EQ(image.agents.size(), 1U);
  const RegisterAgent& agent = image.agents[0].registration;
  EXPECT_EQ(agent.info->domain.str(), "eu/x");
  EXPECT_EQ(agent.info->ip.str(), "10.0.0.1");
  ASSERT_EQ(agent.tasks.size(), 1U);
  EXPECT_EQ(agent.tasks[0].task->priority, -3);
  EXPECT_EQ(image.frameworks.at(agent.tasks[0].framework.number).info.name.str(), "batch");
  EXPECT_TRUE(image.options.preemption.enabled);
  EXPECT_EQ(image.options.allocator.quotas.at(0).role.str(), "shop");
}

TEST(ClusterImage, NamesWhatIsHiddenAndKeepsItsRoom) {
  const ClusterImage image = unwrap(image_with_roles(kImageRoles));

  EXPECT_THAT(
      image.gaps,
      testing::ElementsAre(
          "1 agent without a connection, or without resources that you may see",
          "tasks that you may not see; they keep cpus:2 on 1 agent, and are never preempted",
          "the maintenance schedule: forbidden"));
  EXPECT_TRUE(image.hides_victims);
  EXPECT_EQ(
      to_string(image.agents.at(0).registration.executors.at(0).executor->resources.scalars()),
      "cpus:2");
}

TEST(ClusterImage, IsRefusedForAnInvalidWeight) {
  const auto image = image_with_roles(R"({"roles": [{"name": "shop", "weight": -1}]})");

  ASSERT_FALSE(image);
  EXPECT_EQ(image.error().message,
            "'shop': weight is '-1'; expected a number from 0 to 1000000000");
}

}  // namespace
}  // namespace meseta::planning
