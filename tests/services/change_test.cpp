#include "services/change.hpp"

#include "services/change_facts.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

using Kind = Change::Kind;

std::string ask(State& state, Kind kind, const std::string& name, std::uint32_t instances = 0) {
  return answer_to({.kind = kind, .subjects = {{.name = name, .instances = instances}}}, state);
}

TEST(ServiceChanges, OnlyAnotherTaskIsANewVersion) {
  State state;
  ready_service(state, spec_of("web", 2));
  EXPECT_EQ(bring_up(state, {spec_of("web", 2)}), "web: unchanged\n");
  EXPECT_EQ(bring_up(state, {spec_of("web", 3)}), "web: scales to 3\n");
  EXPECT_EQ(bring_up(state, {spec_of("web", 3, "two")}),
            "web: updates to version 2; changes command\n");
}

TEST(ServiceChanges, TheFileOfTheStableVersionKeepsItsInstances) {
  State state;
  ready_service(state, spec_of("web", 2));
  bring_up(state, {spec_of("web", 2, "two")});
  EXPECT_EQ(bring_up(state, {spec_of("web", 2)}), "web: updates to version 1; changes command\n");
  EXPECT_EQ(bring_up(state, {spec_of("web", 2, "two")}),
            "web: updates to version 3; changes command\n");
}

TEST(ServiceChanges, AFileWithoutInstancesKeepsTheScale) {
  State state;
  ServiceSpec spec = spec_of("web", 1);
  spec.keeps_scale = true;
  ready_service(state, spec);
  answer_to({.kind = Change::Kind::Scale, .subjects = {{"web", 6}}}, state);
  EXPECT_EQ(bring_up(state, {spec}), "web: unchanged; keeps 6 instances\n");
  EXPECT_EQ(bring_up(state, {spec_of("web", 2)}), "web: scales to 2\n");
  EXPECT_EQ(bring_up(state, {spec}), "web: scales to 1\n");
}

TEST(ServiceChanges, ARollbackUndoesTheNumberOfItsUpdateAndNamesSecrets) {
  State state;
  ready_service(state, spec_of("web", 6));
  ServiceSpec next = spec_of("web", 2);
  next.task.environment = {{.name = "KEY", .text = "new", .secret = true}};
  EXPECT_EQ(bring_up(state, {next}),
            "web: updates to version 2; changes environment, secrets; scales from 6 to 2\n");
  EXPECT_EQ(answer_to({.kind = Change::Kind::Rollback, .subjects = {{"web"}}}, state),
            "web: rolls back to version 1; changes environment, secrets; scales from 2 to 6\n");
}

TEST(ServiceChanges, ARollbackKeepsTheNumberThatAtLeastNeeds) {
  State state;
  ready_service(state, spec_of("web", 2));
  ServiceSpec next = spec_of("web", 4, "two");
  next.terms.at_least = 3;
  bring_up(state, {next});
  EXPECT_EQ(answer_to({.kind = Change::Kind::Rollback, .subjects = {{"web"}}}, state),
            "web: rolls back to version 1; changes command\n");
}

TEST(ServiceChanges, AtLeastMustLetAnUpdateEnd) {
  State state;
  ServiceSpec spec = spec_of("web", 2);
  spec.terms.at_least = 2;
  EXPECT_EQ(bring_up(state, {spec}), "web: starts with version 1\n");
  EXPECT_EQ(answer_to({.kind = Change::Kind::Scale, .subjects = {{"web", 1}}}, state),
            "refused: 'web' cannot keep at_least 2 of 1 instances; expected more instances, or a "
            "lower at_least");
  spec.terms.update.order = UpdateTerms::Order::StopFirst;
  EXPECT_TRUE(bring_up(state, {spec}).starts_with("refused: 'web' cannot keep at_least 2 of 2"));
}

TEST(ServiceChanges, TheSameFileTriesAPausedUpdateAgain) {
  State state;
  ready_service(state, spec_of("web", 2));
  bring_up(state, {spec_of("web", 2, "two")});
  state.find("web")->stage = Service::Stage::Stopped;
  EXPECT_EQ(bring_up(state, {spec_of("web", 2, "two")}), "web: tries version 2 again\n");
}

TEST(ServiceChanges, ServicesThatAFileDoesNotNameStay) {
  State state;
  bring_up(state, {spec_of("web", 2)});
  EXPECT_EQ(bring_up(state, {spec_of("db", 1)}),
            "db: starts with version 1\nweb: not in the file; it stays until `meseta down web`\n");
  EXPECT_FALSE(state.find("web")->removed);
}

TEST(ServiceChanges, ARollbackNeedsAnEarlierVersion) {
  State state;
  ready_service(state, spec_of("web", 2));
  EXPECT_EQ(ask(state, Kind::Rollback, "web"),
            "refused: 'web' has no earlier version to roll back to");
  ask(state, Kind::Restart, "web");
  EXPECT_EQ(ask(state, Kind::Rollback, "web"), "web: rolls back to version 1\n");
  EXPECT_EQ(ask(state, Kind::Rollback, "web"), "web: is already rolling back to version 1\n");
}

TEST(ServiceChanges, ListingsStayUnlessTheFileHasThatKey) {
  State state{.listings = {{.reload = "old"}}};
  bring_up(state, {spec_of("web", 1)});
  EXPECT_EQ(state.listings.size(), 1);
  answer_to({.stack = {.listings = std::vector<Listing>()}}, state);
  EXPECT_EQ(state.listings.size(), 0);
}

TEST(ServiceChanges, OnePipeDoesNotRemoveTheListingsOfAnother) {
  State state;
  answer_to({.stack = {.listings = std::vector{Listing{.file = {.name = "a"}}}}}, state);
  EXPECT_EQ(answer_to({.stack = {.listings = std::vector{Listing{.file = {.name = "b"}}}}}, state),
            "a: a listing defined in another file; it is kept\n");
  EXPECT_EQ(state.listings.size(), 2);
}

TEST(ServiceChanges, AFailedVersionIsReplacedWhenItsTagHasMoved) {
  State state;
  const auto up = [&](const std::string& digest) {
    ServiceSpec spec = spec_of("web", 1);
    spec.task.image = "app";
    const ChangeFacts facts{.images = {{"web", "app", {ImageChoice::Kind::Digest, digest}}}};
    std::string answer = *make_change({.stack = {.services = {spec}}}, facts, state);
    state.find("web")->stage = Service::Stage::Stopped;
    return answer;
  };
  EXPECT_EQ(up("broken"), "web: starts with version 1, image broken\n");
  EXPECT_EQ(up("broken"), "web: tries version 1 again\n");
  EXPECT_EQ(up("mended"), "web: updates to version 2, image mended\n");
}

TEST(ServiceChanges, ARefusedChangeChangesNothing) {
  State state;
  bring_up(state, {spec_of("web", 2)});
  const Change both{.kind = Kind::Scale, .subjects = {{"web", 5}, {"wbe", 5}}};
  EXPECT_EQ(answer_to(both, state), "refused: unknown service 'wbe'; did you mean 'web'?");
  EXPECT_EQ(state.find("web")->terms.instances, 2);
}

TEST(ServiceChanges, ADependencyIsRemovedOnlyWithWhatNeedsIt) {
  State state;
  ServiceSpec web = spec_of("web", 1);
  web.terms.depends_on = {"db"};
  bring_up(state, {web, spec_of("db", 1)});
  EXPECT_EQ(ask(state, Kind::Down, "db"),
            "refused: 'web' depends on 'db'; remove both, or neither");
  EXPECT_EQ(answer_to({.kind = Kind::Down}, state), "db: stops\nweb: stops\n");
}

TEST(ServiceChanges, AServiceDoesNotBecomeAJob) {
  State state;
  ServiceSpec spec = spec_of("web", 1);
  bring_up(state, {spec});
  spec.terms.job = true;
  EXPECT_EQ(bring_up(state, {spec}),
            "refused: 'web' is already a service; remove it first with `meseta down web`");
}

TEST(ServiceChanges, InstancesAndServicesAreBounded) {
  State state;
  bring_up(state, {spec_of("a", 1), spec_of("b", 1)});
  EXPECT_EQ(ask(state, Kind::Scale, "a", 9'999), "a: scales to 9999\n");
  EXPECT_EQ(ask(state, Kind::Scale, "b", 2),
            "refused: the services would have 10001 instances in total; expected at most 10000");
  std::vector<ServiceSpec> more;
  for (std::uint32_t i = 2; i < kServicesMax; ++i) more.push_back(spec_of(std::to_string(i), 0));
  bring_up(state, more);
  EXPECT_EQ(state.services.size(), kServicesMax);
  EXPECT_EQ(bring_up(state, {spec_of("c", 0)}),
            "refused: there would be 1001 services and jobs; expected at most 1000");
}

TEST(SensitiveParts, StayMarkedInEachVersionWhoeverDeploysNext) {
  State state;
  ServiceSpec spec = spec_of("db", 1);
  const auto deploy = [&](const std::string& password, std::vector<std::string> marks) {
    spec.task.environment = {{"PASSWORD", password}};
    spec.task.sensitive.names = std::move(marks);
    ASSERT_TRUE(make_change({.stack = {.services = {spec}}}, {}, state));
  };
  deploy("first", {});
  deploy("second", {"PASSWORD"});
  deploy("third", {});
  ASSERT_EQ(state.find("db")->history.size(), 3);
  for (const PastVersion& past : state.find("db")->history)
    EXPECT_TRUE(past.version.task.sensitive.has("PASSWORD")) << past.version.number;
}

}  // namespace
}  // namespace meseta::services
