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
  const auto ask = [&](const std::string& what, const std::string&) -> Result<Json> {
    if (!pages.contains(what)) return refuse("forbidden");
    return parser.parse(pages.at(what)).value();
  };
  return read_cluster_image(ask, "", Time{});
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

  EXPECT_THAT(image.gaps,
              testing::ElementsAre(
                  "1 agent without a connection, or whose resources you are not allowed to see",
                  "tasks that you are not allowed to see; they hold cpus:2 on 1 agent, and are "
                  "never preempted",
                  "the maintenance schedule: forbidden"));
  EXPECT_TRUE(image.hides_victims);
  EXPECT_EQ(
      to_string(image.agents.at(0).registration.executors.at(0).executor->resources.scalars()),
      "cpus:2");
}

// An agent with two tasks of the framework `f`, and one of `own`.
std::string image_part(const std::string& agent, const std::string& next, const std::string& rank) {
  const auto cpus = [](const std::string& value) {
    return R"([{"name": "cpus", "type": "SCALAR", "scalar": {"value": )" + value + "}}]";
  };
  const auto task = [&](const std::string& id, const std::string& framework) {
    return R"({"state": "TASK_RUNNING", "start_time": 7, "role": "shop", "id": ")" + agent + id +
           R"(", "framework_id": ")" + framework + R"(", "resources": )" + cpus("1") + rank + "}";
  };
  return R"({"next_part": ")" + next + R"(", "slaves": [{"active": true, "id": ")" + agent +
         R"(", "total_resources": )" + cpus("4") + R"(, "allocated_resources": )" + cpus("3") +
         R"(, "tasks": [)" + task("1", "f") + "," + task("2", "f") + "," + task("3", "own") +
         "]}]}";
}

Result<ClusterImage> image_of_parts(const std::string& rank, const std::string& after_b = "") {
  const std::map<std::string, std::string> pages{{"/state?part=first", image_part("a", "b", rank)},
                                                 {"/state?part=b", image_part("b", after_b, rank)},
                                                 {"/roles?", kImageRoles}};
  simdjson::dom::parser parser;
  const auto ask = [&](const std::string& what, const std::string& query) -> Result<Json> {
    if (!pages.contains(what + "?" + query)) return refuse("forbidden");
    return parser.parse(pages.at(what + "?" + query)).value();
  };
  return read_cluster_image(ask, "own", Time{});
}

TEST(ClusterImage, SumsUpTheTasksOfOthersThatNothingCanEnd) {
  const ClusterImage image = unwrap(image_of_parts(""));

  EXPECT_EQ(image.task_count, 6U);
  ASSERT_EQ(image.agents.size(), 2U);
  const RegisterAgent& agent = image.agents[1].registration;
  ASSERT_EQ(agent.tasks.size(), 1U);
  EXPECT_EQ(agent.tasks[0].task->name.str(), "b3");
  EXPECT_EQ(agent.tasks[0].since, Time{} + seconds(7));
  ASSERT_EQ(agent.executors.size(), 1U);
  EXPECT_EQ(to_string(agent.executors[0].executor->resources.scalars()), "cpus:2");
  EXPECT_EQ(image.frameworks.at(agent.executors[0].framework.number).info.roles.at(0).str(),
            "shop");
}

TEST(ClusterImage, KeepsEachTaskOfAMasterThatPreempts) {
  const ClusterImage image = unwrap(image_of_parts(R"(, "priority": 0)"));

  EXPECT_TRUE(image.options.preemption.enabled);
  EXPECT_EQ(image.agents.at(1).registration.tasks.size(), 3U);
}

TEST(ClusterImage, IsRefusedIfThePartsNeverEnd) {
  const auto image = image_of_parts("", "b");

  ASSERT_FALSE(image);
  EXPECT_EQ(image.error().message,
            "/state: next_part is 'b'; expected the id of an agent that has not been read yet");
}

TEST(ClusterImage, IsRefusedForAnInvalidWeight) {
  const auto image = image_with_roles(R"({"roles": [{"name": "shop", "weight": -1}]})");

  ASSERT_FALSE(image);
  EXPECT_EQ(image.error().message,
            "'shop': weight is '-1'; expected a number from 0 to 1000000000");
}

}  // namespace
}  // namespace meseta::planning
