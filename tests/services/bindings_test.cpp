#include "services/data/bindings.hpp"

#include "services/reconcile/reconciler.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

class Bindings : public testing::Test {
 protected:
  static ServiceSpec spec() {
    ServiceSpec made = spec_of("db", 1);
    made.task.volumes = {{"/srv/db", "/db"}};
    made.terms.update.order = UpdateTerms::Order::StopFirst;
    return made;
  }

  State state_;
  Service& db_ = ready_service(state_, spec());
};

TEST_F(Bindings, AnInstanceThatNeverStartedBindsNothing) {
  db_.instances.front().healthy = false;
  db_.instances.front().stop();
  reconcile_bindings(db_);
  EXPECT_TRUE(db_.bindings.empty());
}

TEST_F(Bindings, ALostInstanceIsRememberedAlsoIfItIsNotWanted) {
  db_.instances.front().phase = Instance::Phase::Lost;
  db_.terms.instances = 0;
  static_cast<void>(reconcile(db_, {}));
  EXPECT_EQ(db_.instances.size(), 1);
}

TEST_F(Bindings, ForgettingOldCopiesKeepsThePresentFolder) {
  reconcile_bindings(db_);
  db_.instances.front().phase = Instance::Phase::Lost;
  EXPECT_EQ(answer_to({.kind = Change::Kind::ForgetData, .subjects = {{.name = "db", .old = true}}},
                      state_),
            "refused: 'db' has no such old copy; see `meseta data list`");
  EXPECT_EQ(state_.find("db")->bindings.size(), 1);
}

}  // namespace
}  // namespace meseta::services
