#include "services/reconcile/image_checks.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "services/network/address_book.hpp"
#include "services/reconcile/reconciler.hpp"
#include "services/status.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

ServiceSpec spec_with_image_check(const std::string& command = "one") {
  ServiceSpec spec = spec_of("db", 1, command);
  spec.task.image = "db";
  spec.task.health.image_check = Health::ImageCheck::Used;
  return spec;
}

// Starts an instance of the target, about which the agent has no verdict yet.
Instance& start_undecided(Service& service) {
  service.stage = Service::Stage::Rolling;
  Instance& instance = add_instance(service, service.target.number);
  instance.checked = true;
  instance.healthy = instance.proven = false;
  return instance;
}

void reconcile_at(Service& service, Duration since_start) {
  static_cast<void>(reconcile(service, {.now = Time{} + since_start}));
}

TEST(ImageChecks, AnUnhealthyInstanceFailsItsStartButRunsOnAndKeepsItsName) {
  State state;
  bring_up(state, {spec_with_image_check()});
  Service& db = *state.find("db");
  start_undecided(db).failed_checks = 1;

  reconcile_at(db, {});
  reconcile_at(db, days(1));

  EXPECT_EQ(status_of(state, db).state, "failing");
  EXPECT_TRUE(db.instances.at(0).is_running());
  EXPECT_EQ(listed_addresses(db).size(), 1U);
}

TEST(ImageChecks, AnInstanceWithoutAVerdictIsNotKilledAtTheTimeout) {
  State state;
  bring_up(state, {spec_with_image_check()});
  Service& db = *state.find("db");
  start_undecided(db);

  reconcile_at(db, {});
  EXPECT_EQ(db.stage, Service::Stage::Rolling);
  reconcile_at(db, db.terms.update.timeout);

  EXPECT_EQ(db.stage, Service::Stage::Stopped);
  EXPECT_TRUE(db.instances.at(0).is_running());
}

TEST(ImageChecks, AnUnhealthyVersionDoesNotReplaceTheGoodOne) {
  State state;
  Service* db = &ready_service(state, spec_with_image_check());
  bring_up(state, {spec_with_image_check("two")});
  db = state.find("db");
  start_undecided(*db).failed_checks = 1;

  reconcile_at(*db, {});

  EXPECT_EQ(status_of(state, *db).state, "paused");
  EXPECT_TRUE(db->instances.at(0).listed());
  EXPECT_TRUE(db->instances.at(1).is_stopping());
}

TEST(ImageChecks, AnInstanceThatTurnsUnhealthyDuringItsUpdateFailsIt) {
  State state;
  ready_service(state, spec_with_image_check());
  bring_up(state, {spec_with_image_check("two")});
  Service& db = *state.find("db");
  Instance& fresh = start_undecided(db);
  fresh.proven = true;
  fresh.failed_checks = 1;

  reconcile_at(db, {});

  EXPECT_EQ(db.stage, Service::Stage::Stopped);
}

TEST(ImageChecks, OnlyThoseThatAskForHealthWaitForTheVerdict) {
  ServiceSpec patient = spec_of("migrate", 1);
  patient.terms.depends_on = {"db"};
  ServiceSpec eager = patient;
  eager.name = "web";
  eager.terms.only_started = {"db"};
  State state;
  bring_up(state, {spec_with_image_check(), patient, eager});
  Service& db = *state.find("db");
  start_undecided(db);

  reconcile_at(db, {});
  EXPECT_EQ(state.awaited_by(*state.find("web")), &db);
  reconcile_at(db, db.terms.update.healthy_for);

  EXPECT_EQ(state.awaited_by(*state.find("web")), nullptr);
  EXPECT_EQ(state.awaited_by(*state.find("migrate")), &db);
}

TEST(ImageChecks, AServiceThatHasFinishedIsNotHealthyForThoseThatWaitForThat) {
  ServiceSpec patient = spec_of("web", 1);
  patient.terms.depends_on = {"db"};
  State state;
  bring_up(state, {spec_with_image_check(), patient});
  Service& db = *state.find("db");
  db.stage = Service::Stage::Done;
  db.finished = {{.version = 1}};
  Service& web = *state.find("web");

  EXPECT_TRUE(status_of(state, web).settled);
  EXPECT_EQ(status_of(state, web).detail, "depends on db, which has exited and so is not healthy");
  web.terms.only_started = {"db"};
  EXPECT_EQ(state.awaited_by(web), nullptr);
}

TEST(ImageChecks, AnInstanceThatRunsWithoutTheCheckHasAWarning) {
  State state;
  Service& db = ready_service(state, spec_with_image_check());

  EXPECT_TRUE(find_unchecked_image(db).has_value());
  db.instances[0].checked = true;
  EXPECT_FALSE(find_unchecked_image(db).has_value());
}

TEST(ImageChecks, AnUnchangedComposeFileOfAnEarlierReleaseRestartsNothing) {
  const auto answer_after = [](const Health& deployed, const Health& read_now) {
    ServiceSpec spec = spec_with_image_check();
    spec.task.health = deployed;
    State state;
    ready_service(state, spec);
    spec.task.health = read_now;
    return answer_to({.stack = {.services = {spec}, .project = {.name = "shop"}}}, state);
  };
  const Health by_shell{.kind = CheckKind::Command, .target = "test -e 'a b'"};
  const auto by_words = [](const std::string& file) {
    return Health{.kind = CheckKind::Command, .arguments = {"test", "-e", file}};
  };
  using ::testing::StartsWith;

  EXPECT_THAT(answer_after({}, {.image_check = Health::ImageCheck::Used}),
              StartsWith("db: unchanged; its image's HEALTHCHECK, if any, takes effect only when"));
  EXPECT_EQ(answer_after(by_shell, by_words("a b")), "db: unchanged\n");
  EXPECT_THAT(answer_after(by_shell, by_words("c")), StartsWith("db: updates"));
  EXPECT_THAT(answer_after(by_shell, {.image_check = Health::ImageCheck::Used}),
              StartsWith("db: updates"));
  EXPECT_THAT(answer_after({}, {.interval = seconds(1), .image_check = Health::ImageCheck::Used}),
              StartsWith("db: updates"));
  EXPECT_THAT(answer_after({.image_check = Health::ImageCheck::Used},
                           {.image_check = Health::ImageCheck::Disabled}),
              StartsWith("db: updates"));
}

}  // namespace
}  // namespace meseta::services
