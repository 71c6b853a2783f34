#include "services/reconcile/instance_slots.hpp"

#include <gmock/gmock.h>

#include "services/reconcile/reconciler.hpp"
#include "services/status.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services::seats_test {
namespace {

using testing::HasSubstr;

class DataService : public testing::Test {
 protected:
  DataService() {
    spec_.task.data = {"files", 10};
    ready_service(state_, spec_);
    for (std::uint32_t i = 0; i < 3; ++i) {
      db().instances[i].index = i;
      db().volumes.push_back({.index = i, .phase = DataVolume::Phase::Ready, .megabytes = 10});
    }
  }

  Service& db() { return *state_.find("db"); }
  std::string ask(Change::Kind kind, Change::Subject subject = {"db"}) {
    return answer_to({.kind = kind, .subjects = {std::move(subject)}}, state_);
  }
  // The indexes of the instances that stop.
  std::string stopping() {
    if (db().stage == Service::Stage::Waiting) db().stage = Service::Stage::Rolling;
    for (int i = 0; i < 3; ++i) {
      static_cast<void>(reconcile(db(), {.now = Time{} + seconds(i)}));
    }
    std::string all;
    for (const Instance& one : db().instances) {
      if (one.phase == Instance::Phase::Stopping) all += std::to_string(one.index);
    }
    return all;
  }

  ServiceSpec spec_ = spec_of("db", 3);
  State state_;
};

TEST_F(DataService, StopsItsLastInstanceBeforeItStartsTheSuccessor) {
  ask(Change::Kind::Restart);
  EXPECT_EQ(stopping(), "2");
  EXPECT_TRUE(empty_slots(db(), {}).empty());
  db().instances.pop_back();
  EXPECT_EQ(stopping(), "");
  ASSERT_EQ(empty_slots(db(), {}).size(), 1);
  EXPECT_EQ(empty_slots(db(), {}).front().index, 2);
}

TEST_F(DataService, LeavesADrainedAgentOnlyWhileTheOthersAreHealthy) {
  db().instances[0].stop_request.reason = StopReason::Drain;
  db().instances[1].healthy = false;
  EXPECT_EQ(stopping(), "");
  db().instances[1].healthy = true;
  EXPECT_EQ(stopping(), "0");
}

TEST_F(DataService, HasItsCanaryInTheLastSlot) {
  db().terms.update.canary = 1;
  ask(Change::Kind::Restart);
  db().instances[2].version = 2;
  EXPECT_EQ(stopping(), "");
  EXPECT_EQ(status_of(state_, db()).state, "canary");
  EXPECT_EQ(ask(Change::Kind::Promote), "db: updates to version 2\n");
  EXPECT_EQ(stopping(), "1");
}

TEST_F(DataService, KeepsItsVolumesWhenItIsDown) {
  EXPECT_THAT(ask(Change::Kind::DeleteData), HasSubstr("refused: volume 0 of 'db' is in use"));
  EXPECT_THAT(ask(Change::Kind::ForgetData), HasSubstr("refused: volume 0 of 'db' is in use"));
  EXPECT_THAT(ask(Change::Kind::Down), HasSubstr("its data is kept"));
  db().instances.clear();
  EXPECT_EQ(status_of(state_, db()).state, "down");
  EXPECT_EQ(ask(Change::Kind::DeleteData), "db: deletes 3 volumes\n");
  EXPECT_FALSE(is_settled(state_, db()));
}

TEST_F(DataService, StartsOnlyTheVersionOfItsFileAfterADown) {
  ask(Change::Kind::Restart);
  stopping();
  ask(Change::Kind::Down);
  db().instances.clear();
  stopping();
  spec_.task.command = "other";
  bring_up(state_, {spec_});
  EXPECT_TRUE(empty_slots(db(), {}).empty());
  db().stage = Service::Stage::Stopped;
  EXPECT_EQ(empty_slots(db(), {}).at(0).version->number, 3);
  EXPECT_EQ(ask(Change::Kind::Rollback), "db: rolls back to version 1; changes command\n");
}

TEST_F(DataService, DoesNotReturnToAFirstVersionThatHasFailed) {
  db().stable.reset();
  db().stage = Service::Stage::Stopped;
  db().instances.clear();
  ask(Change::Kind::Down);
  stopping();
  spec_.task.command = "other";
  bring_up(state_, {spec_});
  EXPECT_THAT(ask(Change::Kind::Rollback), HasSubstr("has no earlier version"));
}

TEST_F(DataService, HasACanaryInTheFirstUpdateAfterADown) {
  spec_.terms.update.canary = 1;
  ask(Change::Kind::Down);
  EXPECT_EQ(bring_up(state_, {spec_}), "db: starts with version 1\n");
  stopping();
  ask(Change::Kind::Restart);
  stopping();
  EXPECT_EQ(db().canaries(), 1);
  EXPECT_THAT(ask(Change::Kind::Scale, {"db", 4}), HasSubstr("refused: 'db' has a canary"));
}

TEST(Canary, IsNotPromotedByALackOfInstances) {
  State state;
  Service& first = ready_service(state, spec_of("web", 2));
  first.terms.update.canary = 1;
  first.target.number = 2;
  first.stage = Service::Stage::Rolling;
  EXPECT_THAT(answer_to({.kind = Change::Kind::Scale, .subjects = {{"web", 0}}}, state),
              HasSubstr("refused: 'web' has a canary"));
  Service& web = *state.find("web");
  web.terms.everywhere = true;
  for (Instance& one : web.instances) one.phase = Instance::Phase::Lost;
  static_cast<void>(reconcile(web, {}));
  const std::vector<AgentId> agents(1);
  static_cast<void>(reconcile(web, {.now = {}, .agents = agents}));
  EXPECT_EQ(web.canaries(), 1);
}

TEST_F(DataService, DoesNotGoOnWritingToAVolumeThatIsBeingDeleted) {
  ask(Change::Kind::Scale, {"db", 2});
  ask(Change::Kind::DeleteData, {.name = "db", .index = 2});
  ask(Change::Kind::Scale, {"db", 3});
  EXPECT_EQ(stopping(), "2");
}

TEST_F(DataService, RefusesAFileThatWouldLoseSightOfTheData) {
  EXPECT_THAT(bring_up(state_, {spec_of("db", 3)}), HasSubstr("refused: 'db' has data,"));
  spec_.task.data.megabytes = 5;
  EXPECT_THAT(bring_up(state_, {spec_}), HasSubstr("has volumes of 10 MB"));
  spec_.task.role = "other";
  EXPECT_THAT(bring_up(state_, {spec_}), HasSubstr("has its data in the role *"));
}

}  // namespace
}  // namespace meseta::services::seats_test
