// Runs each key of the table of needs on agents of each set-up, with the real master and the real
// scheduler of services in simulated time.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "engine/resources/text_form.hpp"
#include "model/components/unwrap.hpp"
#include "planning/dry_run/cluster_copy.hpp"
#include "planning/dry_run/dry_run.hpp"
#include "services/abilities/needs.hpp"
#include "services/report/condition.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::planning {
namespace {

using services::Abilities;
using services::Ability;
using services::ConditionKind;
using services::KeyNeed;
using ::testing::HasSubstr;

// The smallest service that uses a key, and what that needs with and without Docker. The lists are
// written by hand, so that they check the table.
struct KeyExample {
  std::function<void(services::ServiceSpec&)> write;
  std::set<Ability> essential;
  std::set<Ability> enforcing = {};
  std::set<Ability> also_in_docker = {};
};

auto with_image(const auto& change) {
  return [change](services::ServiceSpec& s) { s.task.image = "nginx", change(s.task); };
}

std::map<std::string_view, KeyExample> examples_of_files() {
  using enum Ability;
  using Spec = services::ServiceSpec&;
  using Task = services::TaskSpec&;
  return {
      {"containerizer: docker",
       {with_image([](Task t) { t.containerizer = services::TaskSpec::Containerizer::Docker; }),
        {Docker},
        {},
        {Docker}}},
      {"image", {with_image([](Task) {}), {Images}}},
      {"volumes",
       {[](Spec s) {
          s.task.volumes = {{"/srv", "/srv"}};
        },
        {Mounts}}},
      {"data.path",
       {[](Spec s) {
          s.task.data = {"/data", 10};
        },
        {Mounts},
        {DiskLimit}}},
      {"data.folders",
       {with_image([](Task t) {
          t.data = {"data", 10}, t.container.data_folders = {{"a", "/a"}};
        }),
        {Images, Mounts},
        {DiskLimit},
        {DiskLimit}}},
      {"network", {[](Spec s) { s.task.network = "backend"; }, {Networks}}},
      {"private_network", {[](Spec s) { s.task.private_network = true; }, {PrivateNetwork}}},
      {"user", {[](Spec s) { s.task.user = "nobody"; }, {OtherUsers}}},
      {"agent_secrets",
       {[](Spec s) { s.task.environment = {{.name = "A", .text = "a", .reference = true}}; },
        {Secrets}}},
      {"rlimits",
       {with_image([](Task t) {
          t.container.rlimits = {{"NOFILE", 9, 9}};
        }),
        {Images, ProcessLimits}}},
      {"shm_size",
       {with_image([](Task t) { t.container.shared_megabytes = 9; }), {Images, SharedMemory}}},
      {"memory_limit",
       {with_image([](Task t) { t.container.megabytes_max = 200; }), {Images}, {MemoryLimit}}},
      {"mem",
       {[](Spec s) { s.task.resources = "cpus:0.1;mem:40"; }, {}, {MemoryLimit, IsolatedCommands}}},
      {"cpu_limit",
       {with_image([](Task t) { t.container.millicpus_max = 500; }), {Images}, {CpuCgroup}}},
      {"pids_limit",
       {with_image([](Task t) { t.container.processes_max = 9; }), {Images}, {ProcessCount}}},
      {"hostname", {with_image([](Task t) { t.container.hostname = "a"; }), {Images}, {HostNames}}},
      {"data.size",
       {[](Spec s) {
          s.task.data = {"data", 10};
        },
        {},
        {DiskLimit}}},
      {"ports with /udp",
       {[](Spec s) {
          s.task.private_network = true, s.task.private_ports = {{53, 53, "", true}};
        },
        {PrivateNetwork},
        {Conntrack}}},
      {"ports with an image", {with_image([](Task t) { t.ports = {{.inner = 80}}; }), {Images}}},
      {"", {[](Spec) {}, {}}}};
}

std::map<std::string_view, KeyExample> key_examples() {
  auto all = examples_of_files();
  all["--with-registry-auth"] = {[](services::ServiceSpec& s) {
                                   s.task.image = "app", s.logins = {{"registry.example", "{}"}};
                                 },
                                 {Ability::Images, Ability::RegistryLogins},
                                 {},
                                 {Ability::RegistryLogins}};
  all["networks"] = {[](services::ServiceSpec& s) {
                       s.task.private_network = true, s.terms.networks = {{"back"}};
                     },
                     {Ability::PrivateNetwork},
                     {Ability::NetworkParts}};
  return all;
}

Abilities agent_without(const std::set<Ability>& lacking) {
  Abilities all{.user = "meseta"};
  for (const services::AbilityTraits& one : services::ability_traits())
    all.note(one.ability, !lacking.contains(one.ability),
             {"no " + std::string(one.name), "get it"});
  return all;
}

// Each set-up lacks nothing, one ability, or everything; once with Docker and once without.
std::vector<std::set<Ability>> set_ups() {
  std::vector<std::set<Ability>> all{{}};
  std::set<Ability> everything;
  for (const services::AbilityTraits& one : services::ability_traits()) {
    if (one.ability == Ability::Docker) continue;
    all.push_back({one.ability});
    everything.insert(one.ability);
  }
  all.push_back(everything);
  for (std::set<Ability> one : std::vector(all)) {
    one.insert(Ability::Docker);
    all.push_back(one);
  }
  return all;
}

ClusterImage cluster_of(const std::vector<Abilities>& agents, bool preempts = false) {
  ClusterImage image{.now = Time{} + days(1)};
  image.options.preemption.enabled = preempts;
  const Resources total = unwrap(parse_resources("cpus:8;mem:4096;disk:100;ports:[2000-2009]"));
  for (std::uint32_t i = 0; i < agents.size(); ++i) {
    const std::string name = "host" + std::to_string(i);
    const AgentId id{kImageEpoch, i};
    image.agents.push_back(
        {.id = name,
         .registration = {.agent = id,
                          .info = make_ref(AgentInfo{.hostname = Text(name), .resources = total}),
                          .total = total}});
    image.abilities.group_of[id] = i;
    image.abilities.groups.push_back({agents[i], 1, name});
  }
  image.frameworks.push_back({.id = "f",
                              .info = {.name = Text("shop"),
                                       .roles = {Text("shop")},
                                       .capabilities = {.reservation_refinement = true}}});
  return image;
}

services::ServiceSpec spec_with(const KeyExample& example) {
  services::ServiceSpec spec = services::spec_of("web", 1);
  spec.task.resources = "cpus:0.1;mem:128";
  spec.task.role = "shop";
  example.write(spec);
  return spec;
}

services::State state_with(const KeyExample& example) {
  services::State state;
  EXPECT_THAT(services::bring_up(state, {spec_with(example)}), HasSubstr("web: starts"));
  return state;
}

// Returns the status of the service after five seconds, and after a minute.
std::pair<services::ServiceStatus, services::ServiceStatus> run_on(const ClusterImage& cluster,
                                                                   services::State state,
                                                                   const std::string& user = "") {
  ClusterCopy copy(cluster, {kImageEpoch, 0}, std::move(state),
                   {.name = "shop", .in_cluster = true, .user = user});
  const auto status_after = [&](Duration span) {
    static_cast<void>(
        copy.run([] { return false; }, [&] { return copy.now() >= cluster.now + span; }));
    return services::status_of(copy.state(), copy.state().services.front());
  };
  services::ServiceStatus early = status_after(seconds(5));
  return {std::move(early), status_after(minutes(1))};
}

// Returns the abilities of `needed` that the set-up lacks, and that Docker does not replace.
std::set<Ability> unmet_among(const std::set<Ability>& needed, const KeyExample& example,
                              const std::set<Ability>& lacking) {
  const bool in_docker =
      !spec_with(example).task.image.empty() && !lacking.contains(Ability::Docker);
  std::set<Ability> unmet;
  if (in_docker && lacking.contains(Ability::DockerEngine) && &needed == &example.essential)
    unmet.insert(Ability::DockerEngine);
  for (const Ability one : needed) {
    if (lacking.contains(one) && (!in_docker || example.also_in_docker.contains(one)))
      unmet.insert(one);
  }
  return unmet;
}

bool names_one_of(const services::ConditionStatus* condition, const std::set<Ability>& unmet) {
  return condition != nullptr && !condition->remedy.empty() &&
         std::ranges::any_of(unmet, [&](Ability one) {
           return condition->what.find("(no " + std::string(services::traits_of(one).name) + ")") !=
                  std::string::npos;
         });
}

TEST(Abilities, EachKeyInEachSetUpWorksOrSaysWithinFiveSecondsWhatIsMissing) {
  const auto examples = key_examples();
  for (const KeyNeed& need : services::key_needs()) {
    ASSERT_TRUE(examples.contains(need.key)) << "add an example of " << need.key;
    const KeyExample& example = examples.at(need.key);
    for (const std::set<Ability>& lacking : set_ups()) {
      const auto [early, late] = run_on(cluster_of({agent_without(lacking)}), state_with(example));
      SCOPED_TRACE(std::string(need.key) + " without " + ::testing::PrintToString(lacking) + ": " +
                   to_string(late));
      if (const auto missing = unmet_among(example.essential, example, lacking); !missing.empty()) {
        EXPECT_TRUE(names_one_of(find_condition(early, ConditionKind::NoAbleAgent), missing));
        EXPECT_TRUE(late.instances.empty() && late.volumes.empty());
        continue;
      }
      EXPECT_EQ(late.state, "ready");
      const auto unenforced = unmet_among(example.enforcing, example, lacking);
      EXPECT_EQ(late.conditions.size(), unenforced.empty() ? 0U : 1U);
      EXPECT_EQ(names_one_of(find_condition(early, ConditionKind::NotEnforced), unenforced),
                !unenforced.empty());
    }
  }
}

TEST(Abilities, AnInstanceGoesToTheOneAgentThatMeetsItsNeeds) {
  const auto examples = key_examples();
  for (const KeyNeed& need : services::key_needs()) {
    for (const std::size_t good : {0U, 3U}) {
      for (const bool preempts : {false, true}) {
        std::set lacking{need.ability};
        if (need.ability != Ability::DockerEngine) lacking.insert(Ability::Docker);
        std::vector agents(4, agent_without(lacking));
        agents[good] = agent_without({});
        const auto late =
            run_on(cluster_of(agents, preempts), state_with(examples.at(need.key))).second;
        ASSERT_EQ(late.instances.size(), 1U) << need.key << ": " << to_string(late);
        EXPECT_EQ(late.instances.front().hostname, "host" + std::to_string(good)) << need.key;
      }
    }
  }
}

TEST(Abilities, TheUserOfTheNamespaceCountsForATaskThatNamesNone) {
  const ClusterImage cluster = cluster_of({agent_without({Ability::OtherUsers})});
  const services::State state = state_with(key_examples().at(""));

  EXPECT_EQ(run_on(cluster, state, "meseta").second.state, "ready");
  EXPECT_NE(find_condition(run_on(cluster, state, "root").first, ConditionKind::NoAbleAgent),
            nullptr);
}

TEST(Abilities, NoRemedyIsGivenForAnUnableAgentWhileTheAbleOnesAreTooSmall) {
  services::State state = state_with(key_examples().at("user"));
  state.services.front().target.task.resources = "cpus:50;mem:128";
  const auto late =
      run_on(cluster_of({agent_without({Ability::OtherUsers}), agent_without({})}), state).second;

  const auto* const no_room = find_condition(late, ConditionKind::NoRoom);
  ASSERT_NE(no_room, nullptr) << to_string(late);
  EXPECT_THAT(no_room->what, HasSubstr("host1 lacks cpus"));
  EXPECT_EQ(no_room->remedy, "");
}

TEST(Abilities, AServiceThatIsOfferedNothingSaysSo) {
  ClusterImage cluster = cluster_of({agent_without({})});
  cluster.options.allocator.whitelist = {Text("another")};

  EXPECT_THAT(run_on(cluster, state_with(key_examples().at(""))).second.detail,
              HasSubstr("sends no offers for it"));
}

TEST(Abilities, AnAgentThatReportsNothingIsTried) {
  for (const auto& [key, example] : key_examples()) {
    const auto late = run_on(cluster_of({Abilities()}), state_with(example)).second;
    EXPECT_EQ(late.state, "ready") << key;
    EXPECT_TRUE(late.conditions.empty()) << key;
  }
}

TEST(Abilities, ADryRunSaysThatItCannotJudgeAnAgentThatReportsNothing) {
  const auto lacks_abilities = [](const Abilities& agent) {
    DryRunChange change{.named = {"web"}, .time_max = minutes(1)};
    services::ServiceSpec spec = spec_with(key_examples().at(""));
    spec.task.image = "nginx";
    services::bring_up(change.state, {spec});
    return unwrap(try_change(cluster_of({agent}), std::move(change))).lacks_abilities;
  };
  // The master enters for such an agent what no earlier release can do. That list grows.
  Abilities earlier;
  EXPECT_TRUE(lacks_abilities(earlier));
  for (const Ability one : {Ability::RegistryLogins, Ability::NetworkParts, Ability::HostNames}) {
    earlier.note(one, false, {"its agent is of an earlier release"});
    EXPECT_TRUE(lacks_abilities(earlier));
  }
  EXPECT_FALSE(lacks_abilities(agent_without({})));
}

// The first agent runs version 1 of `web`, and cannot run what `change` makes of it as the user
// `nobody`. Returns the status a minute after that update.
services::ServiceStatus update_beside(const Abilities& other, services::ServiceSpec spec,
                                      const std::function<void(services::ServiceSpec&)>& change) {
  constexpr AgentId kFirst{kImageEpoch, 0};
  ClusterImage cluster = cluster_of({agent_without({Ability::OtherUsers}), other});
  cluster.agents[0].registration.tasks.push_back(
      {.framework = {kImageEpoch, 0},
       .task =
           make_ref(TaskInfo{.name = Text("web.1"),
                             .agent = kFirst,
                             .resources = make_ref(unwrap(parse_resources(spec.task.resources))),
                             .role = Text("shop")}),
       .state = TaskState::Running});
  spec.terms.update.order = services::UpdateTerms::Order::StopFirst;
  services::State state{.launches = 1};
  services::Instance& instance = services::ready_service(state, spec).instances.front();
  instance.agent = kFirst;
  instance.hostname = "host0";
  spec.task.user = "nobody";
  change(spec);
  services::bring_up(state, {spec});
  return run_on(cluster, std::move(state)).second;
}

services::Constraint on_host(const std::string& name) {
  return {"hostname", services::Constraint::Kind::Equals, false, name};
}

TEST(Abilities, AnUpdateThatCannotStartStopsNoInstance) {
  const auto examples = key_examples();
  const auto unchanged = [](services::ServiceSpec&) {};
  // A service with data must stay on its agent, so an able agent beside it does not help.
  for (const auto& late :
       {update_beside(agent_without({Ability::OtherUsers}), spec_with(examples.at("")), unchanged),
        update_beside(agent_without({}), spec_with(examples.at("data.size")), unchanged)}) {
    ASSERT_EQ(late.instances.size(), 1U) << to_string(late);
    EXPECT_EQ(late.instances.front().task, "web.1");
    EXPECT_NE(find_condition(late, ConditionKind::NoAbleAgent), nullptr) << to_string(late);
  }
}

TEST(Abilities, AnUpdateWhoseConstraintsExcludeTheAbleAgentsFailsAndTheServiceReturns) {
  const auto late = update_beside(
      agent_without({}), spec_with(key_examples().at("")),
      [](services::ServiceSpec& spec) { spec.task.constraints = {on_host("host0")}; });

  EXPECT_EQ(late.state, "paused");
  EXPECT_EQ(late.healthy, 1U);
  EXPECT_THAT(late.detail, HasSubstr("host0 cannot run tasks as other users"));
}

TEST(Abilities, AnUpdateCanTakeAServiceOnAllAgentsAwayFromTheUnableOnes) {
  services::ServiceSpec spec = spec_with(key_examples().at(""));
  spec.terms.everywhere = true;
  const auto late = update_beside(agent_without({}), spec, [](services::ServiceSpec& next) {
    next.task.constraints = {on_host("host1")};
  });

  EXPECT_EQ(late.state, "ready") << to_string(late);
  ASSERT_EQ(late.instances.size(), 1U);
  EXPECT_EQ(late.instances.front().hostname, "host1");
}

}  // namespace
}  // namespace meseta::planning
