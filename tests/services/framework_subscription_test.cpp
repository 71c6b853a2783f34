#include "services/framework_subscription.hpp"

#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

struct ServicesSubscription : testing::Test {
  using Refused = FrameworkSubscription::Refused;
  static constexpr Duration kPause = seconds(5);

  static FrameworkSubscription stored(std::string id, std::vector<Text> roles,
                                      bool earlier_removal_holds = false) {
    return FrameworkSubscription(
        {.info = FrameworkSubscription::real_info("shop", "alice", "team", days(7)),
         .retry_pause = kPause,
         .earlier_removal_holds = earlier_removal_holds},
        std::move(id), std::move(roles));
  }

  void add(const std::string& name, const std::string& role,
           const std::string& resources = "cpus:1") {
    ServiceSpec spec = spec_of(name, 1);
    spec.task.role = role;
    spec.task.resources = resources;
    bring_up(state, {spec});
    subscription.note_change();
  }
  // The roles with which it subscribes. Empty: it does not.
  std::string next() {
    if (!subscription.should_subscribe(state, now)) return "";
    std::string roles;
    for (const Text& role : subscription.info()->roles)
      roles += (roles.empty() ? "" : ",") + role.str();
    return roles;
  }
  void run_web() {
    add("web", "a");
    ASSERT_EQ(next(), "a");
    subscription.note_subscribed("id");
  }
  void add_database() {
    add("db", "a");
    add_instance(*state.find("db"), 1);
    state.find("db")->volumes.push_back({.role = "a"});
  }
  Refused refused(ErrorKind kind) { return subscription.note_refusal({{"why"}, kind}, now); }

  State state;
  Time now = Time{} + hours(1);
  FrameworkSubscription subscription = stored("", {});
};

TEST_F(ServicesSubscription, NoFrameworkIsMadeWithoutAService) {
  EXPECT_EQ(next(), "");
  add("web", "b");
  add("db", "a");
  EXPECT_EQ(next(), "a,b");
  EXPECT_EQ(subscription.info()->name.str(), "shop");
  EXPECT_EQ(subscription.info()->user.str(), "alice");
  EXPECT_EQ(subscription.info()->principal.str(), "team");
  EXPECT_TRUE(subscription.info()->checkpoint);
}

TEST_F(ServicesSubscription, AFrameworkWithoutServicesSubscribesSoThatItCanBeRemoved) {
  subscription = stored("id", {Text("a")});
  EXPECT_EQ(next(), "a");
  subscription = stored("id", {});
  EXPECT_EQ(next(), "*");
}

TEST_F(ServicesSubscription, ItIsReplacedForMoreRolesButNotForFewer) {
  run_web();
  EXPECT_EQ(next(), "");
  add("db", "b");
  EXPECT_EQ(next(), "a,b");
  subscription.note_subscribed("id");
  state.find("db")->removed = true;
  EXPECT_EQ(next(), "");
}

TEST_F(ServicesSubscription, ItIsReplacedForGpus) {
  run_web();
  EXPECT_FALSE(subscription.info()->capabilities.gpu_resources);
  add("train", "a", "cpus:1;gpus:1");
  EXPECT_EQ(next(), "a");
  EXPECT_TRUE(subscription.info()->capabilities.gpu_resources);
  EXPECT_EQ(next(), "");
}

TEST_F(ServicesSubscription, ItIsNotReplacedBeforeTheFrameworkHasAnId) {
  add("web", "a");
  EXPECT_EQ(next(), "a");
  add("db", "b");
  EXPECT_EQ(next(), "");
  subscription.note_id("id");
  EXPECT_EQ(next(), "a,b");
}

TEST_F(ServicesSubscription, OneThatWasStoppedIsMadeAgainUnderItsId) {
  run_web();
  subscription.note_stopped();
  EXPECT_EQ(next(), "a");
  EXPECT_EQ(subscription.id(), "id");
}

TEST_F(ServicesSubscription, RefusedRolesGiveWayToTheAcceptedOnesUntilTheNextChange) {
  run_web();
  for (const ErrorKind kind : {ErrorKind::Denied, ErrorKind::Invalid}) {
    add("db", "b");
    EXPECT_EQ(subscription.roles_problem(), "");
    EXPECT_EQ(next(), "a,b");
    EXPECT_EQ(refused(kind), Refused::Retry);
    EXPECT_EQ(next(), "a");
    subscription.note_subscribed("id");
    now = now + days(1);
    EXPECT_EQ(next(), "");
    EXPECT_EQ(subscription.roles_problem(), "services in new roles get no offers: why");
  }
}

TEST_F(ServicesSubscription, ARefusalForAnotherCauseKeepsTheNewRolesAndPauses) {
  run_web();
  add("db", "b");
  EXPECT_EQ(next(), "a,b");
  for (const ErrorKind kind : {ErrorKind::Unavailable, ErrorKind::Other}) {
    EXPECT_EQ(refused(kind), Refused::Retry);
    EXPECT_EQ(subscription.roles_problem(), "");
    now = now + kPause - nanoseconds(1);
    EXPECT_EQ(next(), "");
    now = now + nanoseconds(1);
    EXPECT_EQ(next(), "a,b");
  }
}

TEST_F(ServicesSubscription, IfTheAcceptedRolesAreRefusedTooTheNewOnesAreTriedAfterAPause) {
  run_web();
  add("db", "b");
  for (const char* const roles : {"a,b", "a"}) {
    ASSERT_EQ(next(), roles);
    EXPECT_EQ(refused(ErrorKind::Denied), Refused::Retry);
  }
  EXPECT_EQ(next(), "");
  now = now + kPause;
  EXPECT_EQ(next(), "a,b");
}

TEST_F(ServicesSubscription, AChangeEndsThePause) {
  add("web", "a");
  ASSERT_EQ(next(), "a");
  EXPECT_EQ(refused(ErrorKind::Denied), Refused::Retry);
  EXPECT_EQ(subscription.refusal(), "why");
  EXPECT_EQ(next(), "");
  add("web", "b");
  EXPECT_EQ(next(), "b");
}

TEST_F(ServicesSubscription, TheOwnerLearnsThatAnotherSchedulerHasTheFramework) {
  run_web();
  EXPECT_EQ(refused(ErrorKind::Replaced), Refused::Replaced);
  EXPECT_EQ(next(), "");
  EXPECT_EQ(subscription.id(), "id");
}

TEST_F(ServicesSubscription, ARemovalEndsTheServicesAndKeepsTheirData) {
  run_web();
  add_database();
  state.strays[Text("old.1")] = {};
  state.gaps.push_back({1, 2});
  state.edited = false;
  ASSERT_EQ(refused(ErrorKind::NotFound), Refused::Removed);
  state = subscription.after_removal(state);

  ASSERT_EQ(state.services.size(), 1);
  const Service& db = state.services.front();
  EXPECT_TRUE(db.removed && db.instances.empty());
  EXPECT_EQ(db.terms.instances, 0);
  EXPECT_EQ(db.volumes.size(), 1);
  EXPECT_TRUE(state.strays.empty() && state.gaps.empty() && state.edited);
  EXPECT_EQ(next(), "a");  // A new framework, which can delete the data.
  EXPECT_EQ(subscription.id(), "");
  EXPECT_TRUE(subscription.accepted_roles().empty());
}

TEST_F(ServicesSubscription, AnEarlierRemovalHoldsOnlyOnRequestAndIfTheServicesHaveRun) {
  add("web", "a");
  add_instance(*state.find("web"), 1);
  EXPECT_TRUE(stored("id", {Text("a")}, true).after_removal(state).services.empty());
  State on_folder = state;
  on_folder.services.front().project.name = "shop";
  on_folder.services.front().target.task.volumes = {{"/srv/a", "/a"}};
  on_folder.services.front().bindings = {{.hostname = "n1", .used = true}};
  EXPECT_EQ(
      stored("id", {Text("a")}, true).after_removal(on_folder).services.at(0).path_home.hostname,
      "n1");
  for (FrameworkSubscription other : {stored("id", {Text("a")}, false), stored("id", {}, true)}) {
    const State left = other.after_removal(state);
    ASSERT_EQ(left.services.size(), 1);
    EXPECT_FALSE(left.services.front().removed);
    EXPECT_TRUE(left.services.front().instances.empty());
  }
}

TEST_F(ServicesSubscription, AForgottenFrameworkLeavesNothingToTheNextOne) {
  run_web();
  add("db", "b");
  ASSERT_EQ(next(), "a,b");
  EXPECT_EQ(refused(ErrorKind::Denied), Refused::Retry);
  subscription.forget();
  EXPECT_EQ(subscription.roles_problem(), "");
  EXPECT_EQ(subscription.after_removal(state).services.size(), 2);
}

}  // namespace
}  // namespace meseta::services
