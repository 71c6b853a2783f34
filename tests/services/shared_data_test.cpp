#include "services/data/shared_data.hpp"

#include <gtest/gtest.h>

#include "services/reconcile/ordering.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

class SharedDataTest : public ::testing::Test {
 protected:
  static ServiceSpec with_folder(const std::string& name, const std::string& of) {
    ServiceSpec spec = spec_of(name, of.empty() ? 1 : 2);
    spec.task.container = {.data_folders = {{"files", "/srv"}}, .data_owner = of};
    if (of.empty()) spec.task.data = {"data", 1};
    return spec;
  }
  void SetUp() override {
    bring_up(state_, {with_folder("app", ""), with_folder("proxy", "app")});
    app().volumes.push_back({.id = volume_id("shop", "app", app().target.task, 0),
                             .phase = DataVolume::Phase::Ready,
                             .unused = true});
  }
  Service& app() { return *state_.find("app"); }
  Service& proxy() { return *state_.find("proxy"); }
  std::string ask(Change::Kind kind, const std::string& name) {
    return answer_to({.kind = kind, .subjects = {{name}}}, state_);
  }

  State state_;
};

TEST_F(SharedDataTest, OnlyAVolumeWithFoldersInTheSameRoleIsShared) {
  ServiceSpec plain = spec_of("db", 1);
  plain.task.data = {"/rows", 1};
  EXPECT_NE(bring_up(state_, {plain, with_folder("x", "db")}).find("no volume with folders"),
            std::string::npos);
  EXPECT_NE(bring_up(state_, {with_folder("x", "db")}).find("expected both"), std::string::npos);
  ServiceSpec other = with_folder("x", "app");
  other.task.role = "blog";
  EXPECT_NE(bring_up(state_, {other}).find("the same role"), std::string::npos);
}

TEST_F(SharedDataTest, FoldersDoNotBecomeAPath) {
  ServiceSpec spec = spec_of("app", 1);
  spec.task.data = {"/other", 1};
  EXPECT_NE(bring_up(state_, {spec}).find("has its data in folders"), std::string::npos);
  spec.task.data = {"/srv", 1};
  EXPECT_TRUE(bring_up(state_, {spec}).starts_with("app: unchanged"));
}

TEST_F(SharedDataTest, TheVolumeIsDeletedOnlyAfterTheLastInstanceThatSharesIt) {
  add_instance(proxy(), 1);
  ask(Change::Kind::Down, "app");
  const std::string refusal =
      "refused: 'proxy' uses the data of 'app', and would also lose that data; if the data is not "
      "needed, first run `meseta down proxy`";
  EXPECT_EQ(ask(Change::Kind::DeleteData, "app"), refusal);
  ask(Change::Kind::Down, "proxy");
  EXPECT_EQ(ask(Change::Kind::DeleteData, "app"), refusal);
  EXPECT_EQ(ask(Change::Kind::ForgetData, "app"), refusal);
  proxy().instances.clear();
  EXPECT_EQ(ask(Change::Kind::DeleteData, "app"), "app: deletes 1 volume\n");
  EXPECT_NE(bring_up(state_, {with_folder("proxy", "app")}).find("expected both"),
            std::string::npos);
}

TEST_F(SharedDataTest, AVolumeThatAnotherServiceHasUsedIsNotGivenUpAsEmpty) {
  add_instance(app(), 1).first_on_volume = true;
  EXPECT_FALSE(use_shared_volume(state_, "app").unused);
  EXPECT_FALSE(app().instances.front().first_on_volume);
}

TEST_F(SharedDataTest, ItsAgentSuitsAllAndIsTheOnlyOneForThem) {
  proxy().target.task.constraints = {{.property = "edge"}};
  const TaskSpec all = with_sharers(state_, app(), app().target.task);
  EXPECT_EQ(all.resources, "cpus:3");
  EXPECT_EQ(all.constraints, proxy().target.task.constraints);
  proxy().stage = Service::Stage::Rolling;
  EXPECT_EQ(prerequisites_of(state_, proxy()).at(0).ready.size(), 1U);
  app().volumes.front().phase = DataVolume::Phase::Creating;
  EXPECT_TRUE(prerequisites_of(state_, proxy()).at(0).ready.empty());
}

}  // namespace
}  // namespace meseta::services
