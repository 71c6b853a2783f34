#include "planning/dry_run/dry_run.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <random>

#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::planning {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::StartsWith;

// Agents with 2 CPUs each, and a framework `batch`.
ClusterImage image_with_agents(std::uint32_t agents) {
  ClusterImage image{.now = Time{} + days(1)};
  const Resources total = unwrap(parse_resources("cpus:2;mem:1024"));
  for (std::uint32_t i = 0; i < agents; ++i) {
    const std::string name = "host" + std::to_string(i);
    image.agents.push_back(
        {.id = name,
         .registration = {.agent = {kImageEpoch, i},
                          .info = make_ref(AgentInfo{.hostname = Text(name), .resources = total}),
                          .total = total}});
  }
  image.frameworks.push_back({.id = "f", .info = {.name = Text("batch"), .roles = {Text("*")}}});
  return image;
}

// It has 1 CPU, and runs on the first agent.
void add_batch_task(ClusterImage& image, const std::string& name, Priority priority = 0) {
  RegisterAgent& agent = image.agents[0].registration;
  TaskInfo task{.name = Text(name),
                .agent = agent.agent,
                .resources = make_ref(unwrap(parse_resources("cpus:1;mem:32"))),
                .role = Text("*")};
  task.priority = priority;
  agent.tasks.push_back({.framework = {kImageEpoch, 0},
                         .task = make_ref(std::move(task)),
                         .state = TaskState::Running});
}

// Each instance has 1 CPU.
DryRun try_web(const ClusterImage& image, std::uint32_t instances) {
  DryRunChange change{.named = {"web"}, .time_max = minutes(1)};
  services::bring_up(change.state, {services::spec_of("web", instances)});
  DryRun found = unwrap(try_change(image, std::move(change)));
  EXPECT_TRUE(found.finished);
  return found;
}

TEST(DryRun, FitsOnlyIntoWhatOtherTasksLeave) {
  ClusterImage image = image_with_agents(2);
  add_batch_task(image, "other");

  EXPECT_THAT(try_web(image, 3).unfit_reasons, IsEmpty());
  EXPECT_THAT(try_web(image, 4).unfit_reasons,
              ElementsAre(StartsWith("web: lacks cpus:1 for 1 instance")));
}

TEST(DryRun, ListsWhatOnlyALaunchWouldLookUp) {
  services::ServiceSpec spec = services::spec_of("web", 1);
  const auto unchecked = [&](const std::string& usual_user) {
    DryRunChange change{.named = {"web"}, .owner = {.user = usual_user}, .time_max = minutes(1)};
    services::bring_up(change.state, {spec});
    return unwrap(try_change(image_with_agents(1), std::move(change))).unchecked;
  };
  EXPECT_THAT(unchecked("root"), IsEmpty());
  EXPECT_THAT(unchecked("1000"), ElementsAre("web: the user 1000"));
  spec.task.volumes = {{"/srv/site", "/site"}, {"cache", "cache"}};
  EXPECT_THAT(unchecked("root"),
              ElementsAre("web: the host path /srv/site", "web: the mount point /site"));

  spec.task.volumes.clear();
  spec.task.image = "nginx";
  spec.task.container.user = "1000:1000";
  EXPECT_THAT(unchecked("ann"), ElementsAre("web: the image nginx"));

  spec.task.container.capabilities = {"SYS_RESOURCE"};
  spec.task.container.rlimits = {{"NOFILE", 9, 9}};
  EXPECT_THAT(unchecked("ann"),
              ElementsAre(HasSubstr("SYS_RESOURCE"), HasSubstr("NOFILE"), "web: the image nginx"));

  spec.task.container = {.devices = {{"/dev/sda", "/dev/a", true}},
                         .sysctls = {{"kernel.shmmax", "9"}},
                         .subpaths = {{"/www", "site"}}};
  EXPECT_THAT(unchecked("ann"),
              ElementsAre(HasSubstr("/dev/sda read-only"), HasSubstr("kernel.shmmax"),
                          "web: the device /dev/sda", "web: the folder site in the data at /www",
                          "web: the image nginx"));

  spec.task.container = {};
  spec.task.container.user = "www";
  spec.task.sidecars = {
      {.name = "logs", .image = "tail", .resources = "cpus:0.1;mem:32", .user = "log"}};
  spec.task.environment = {{.name = "KEY", .text = "key", .reference = true}};
  spec.task.network = "backend";
  spec.task.container.devices = {{"/dev/fuse", "/dev/a"}, {"/dev/fuse", "/dev/b"}};
  spec.task.uris = {"https://ann:sesame@example.com/a"};
  EXPECT_THAT(unchecked("ann"),
              ElementsAre("web: the agent secret key", "web: the device /dev/fuse",
                          "web: the files listed in `uris`", "web: the image nginx",
                          "web: the image tail", "web: the network backend", "web: the user log",
                          "web: the user www in its image"));
}

template <class Settings>
int field_count(const Settings& settings) {
  int count = 0;
  Settings::visit_fields(settings, [&](const char*, const auto&) { ++count; });
  return count;
}

// A dry run says "yes" about any field that unchecked_needs() overlooks.
TEST(DryRun, EachFieldOfATaskHasBeenReviewedForUncheckedNeeds) {
  const char* const advice = "If a launch can refuse the new field, list it in unchecked_needs().";
  EXPECT_EQ(field_count(services::TaskSpec()), 30) << advice;
  EXPECT_EQ(field_count(services::ContainerSettings()), 28) << advice;
  EXPECT_EQ(field_count(services::Companion()), 8) << advice;
}

TEST(DryRun, NamesOnlyTheVictimWithTheLowestPriority) {
  ClusterImage image = image_with_agents(1);
  add_batch_task(image, "low", -1);
  add_batch_task(image, "lowest", -2);
  EXPECT_THAT(try_web(image, 1).victims, IsEmpty());
  image.options.allocator.preemption = image.options.preemption.enabled = true;

  const DryRun found = try_web(image, 1);

  EXPECT_THAT(found.unfit_reasons, IsEmpty());
  EXPECT_THAT(found.victims, ElementsAre("lowest of batch on host0, role *, priority -2"));
}

TEST(DryRun, ALossHarmsAServiceThatFindsNoRoomElsewhere) {
  const DomainLosses tight = try_web(image_with_agents(2), 4).losses;
  ASSERT_EQ(tight.harms.size(), 2U);
  EXPECT_THAT(tight.harms[0].lines,
              ElementsAre(StartsWith("web does not recover: lacks cpus:1 for each of 2")));

  const DomainLosses roomy = try_web(image_with_agents(3), 4).losses;
  EXPECT_THAT(roomy.harms, IsEmpty());
  EXPECT_THAT(roomy.left_out, IsEmpty());
}

TEST(DryRun, ASingleInstanceGoesDownWithItsAgent) {
  const DomainLosses losses = try_web(image_with_agents(2), 1).losses;

  ASSERT_EQ(losses.harms.size(), 1U);
  EXPECT_THAT(losses.harms[0].lines, ElementsAre("web goes down until it has restarted elsewhere"));
}

// Agents of several sizes in four zones, and services with constraints, spread and fixed ports.
std::pair<ClusterImage, DryRunChange> random_cluster(std::uint32_t seed) {
  std::mt19937 random(seed);
  const auto below = [&](std::uint32_t end) { return static_cast<std::uint32_t>(random() % end); };
  ClusterImage image = image_with_agents(8 + below(10));
  for (ImageAgent& agent : image.agents) {
    RegisterAgent& told = agent.registration;
    told.total = unwrap(
        parse_resources("mem:1024;ports:[80-80];cpus:" + std::to_string(2 + below(3) * below(4))));
    told.info = make_ref(AgentInfo{.hostname = told.info->hostname,
                                   .resources = told.total,
                                   .domain = Text("eu/z" + std::to_string(below(4)))});
  }
  DryRunChange change{.domain_kind = "agent", .time_max = minutes(5)};
  std::vector<services::ServiceSpec> specs;
  for (std::uint32_t left = 1 + below(4); left > 0; --left) {
    auto& spec = specs.emplace_back(services::spec_of("s" + std::to_string(left), 1 + below(6)));
    change.named.insert(spec.name);
    spec.task.resources = "cpus:" + std::to_string(1 + below(2) * below(4));
    if (below(4) == 0)
      spec.task.constraints = {{"zone", services::Constraint::Kind::Equals, below(2) == 0, "z1"}};
    if (below(5) == 0) spec.task.ports = {{.host = 80}};
    if (below(2) == 0) continue;
    spec.task.spread = below(2) == 0 ? "zone" : "hostname";
    spec.task.spread_max = below(3);
  }
  services::bring_up(change.state, std::move(specs));
  return {std::move(image), std::move(change)};
}

std::vector<std::string> harm_lines(const DomainLosses& losses) {
  std::vector<std::string> lines = losses.left_out;
  for (const DomainLosses::Harm& harm : losses.harms) {
    for (const std::string& line : harm.lines) lines.push_back(harm.domain + ": " + line);
  }
  return lines;
}

// The variable CASES sets the number of clusters.
TEST(DryRun, LosingAgentsInGroupsGivesTheAnswerOfLosingEachAlone) {
  const char* const cases = std::getenv("CASES");
  std::size_t shortened = 0;
  std::size_t harmed = 0;
  for (std::uint32_t seed = 0; seed < (cases == nullptr ? 40 : std::stoul(cases)); ++seed) {
    auto [image, change] = random_cluster(seed);
    change.losses_together = 1;
    const DomainLosses alone = unwrap(try_change(image, change)).losses;
    change.losses_together = 2 + seed % 2;
    const DomainLosses together = unwrap(try_change(image, change)).losses;
    EXPECT_EQ(harm_lines(together), harm_lines(alone)) << "seed " << seed;
    shortened += together.simulations < alone.simulations ? 1 : 0;
    harmed += alone.harms.empty() ? 0 : 1;
  }
  EXPECT_GT(shortened, 5U);
  EXPECT_GT(harmed, 5U);
}

}  // namespace
}  // namespace meseta::planning
