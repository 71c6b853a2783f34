#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <random>

#include "services/abilities/needs.hpp"
#include "services/report/placement_settings.hpp"

namespace meseta::services {
namespace {

Service service_with_random_needs(std::mt19937_64& random) {
  const auto sometimes = [&] { return random() % 4 == 0; };
  Service service;
  TaskSpec& task = service.target.task;
  service.default_user = sometimes() ? "" : "alice";
  task.containerizer = static_cast<TaskSpec::Containerizer>(random() % 3);
  task.private_network = sometimes();
  if (random() % 2 == 0) task.image = "nginx";
  if (sometimes()) task.user = "bob";
  if (sometimes()) task.network = "backend";
  if (sometimes()) task.volumes = {{"/srv", "/srv"}};
  if (sometimes()) task.environment = {{.name = "KEY", .reference = true}};
  if (sometimes()) task.container.shared_megabytes = 64;
  if (sometimes()) task.sidecars.emplace_back();
  if (sometimes()) service.logins.emplace_back();
  return service;
}

RC_GTEST_PROP(PlacementSettings, ExcludeTheAgentsThatTheSchedulerExcludes, (std::uint64_t seed)) {
  std::mt19937_64 random(seed);
  const Service service = service_with_random_needs(random);
  const PlacementSettings terms = placement_terms_of(service).value_or(PlacementSettings());
  for (int i = 0; i < 50; ++i) {
    Abilities agent{.user = random() % 2 == 0 ? "alice" : "bob"};
    for (const AbilityTraits& one : ability_traits())
      agent.note(one.ability, random() % 4 != 0, {});

    const Fitness fitness = fitness_of({service, service.target.task, agent});

    RC_ASSERT(missing_ability(terms, agent).has_value() == (fitness.missing != nullptr));
  }
}

TEST(PlacementSettings, BindAServiceToTheDataOfAnotherOneAndToItsFolder) {
  Service sharer;
  sharer.target.task.container.data_owner = "db";
  const Service at_home{.path_home = {.hostname = "n1", .used = true}};

  EXPECT_TRUE(placement_terms_of(sharer).value_or(PlacementSettings()).is_bound);
  EXPECT_TRUE(placement_terms_of(at_home).value_or(PlacementSettings()).is_bound);
  EXPECT_FALSE(
      placement_terms_of(Service()).value_or(PlacementSettings{.is_bound = true}).is_bound);
}

}  // namespace
}  // namespace meseta::services
