#include "services/rollout.hpp"

#include "services/status.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

// Three instances of version 1, and an update to version 2 that has just begun.
class Rollout : public testing::Test {
 protected:
  void update(UpdateTerms terms = {}) {
    ServiceSpec spec = spec_of("web", 3);
    ready_service(state_, spec);
    spec.task.command = "two";
    spec.terms.update = terms;
    bring_up(state_, {spec});
    web().stage = Service::Stage::Rolling;
  }
  Service& web() { return *state_.find("web"); }
  void fail(int times) {
    for (int i = 0; i < times; ++i) note_failure(web(), 2, "exit 1", now_);
  }

  // The states of the instances after a step, so much later.
  std::string step(Duration later = {}, Publication publication = Publication::Current) {
    now_ = now_ + later;
    static_cast<void>(advance_rollout(web(), publication, now_));
    std::string states;
    for (const InstanceStatus& one : status_of(state_, web()).instances) {
      states += (states.empty() ? "" : " ") + one.state;
    }
    return states;
  }

  State state_;
  Time now_;
};

TEST_F(Rollout, LaunchesSoManyAtOnceAndCountsThoseThatStop) {
  update({.at_once = 2});
  EXPECT_EQ(launchable(web()), 2);
  add_instance(web(), 2);
  add_instance(web(), 2);
  web().instances[0].stop();
  EXPECT_EQ(launchable(web()), 0);
  web().instances[0].phase = Instance::Phase::Lost;
  EXPECT_EQ(launchable(web()), 1);
}

TEST_F(Rollout, AnOldInstanceDrainsWhenANewOneIsProven) {
  update();
  add_instance(web(), 2).proven = false;
  EXPECT_EQ(step(), "healthy healthy healthy healthy");
  EXPECT_EQ(step(seconds(3) - Duration{1}), "healthy healthy healthy healthy");
  EXPECT_EQ(step(Duration{1}), "healthy healthy draining healthy");
  step();
  EXPECT_EQ(step(seconds(1) - Duration{1}), "healthy healthy draining healthy");
  EXPECT_EQ(step(Duration{1}), "healthy healthy stopping healthy");
}

TEST_F(Rollout, TheDrainBeginsWhenTheListingsAreCurrent) {
  update({.drain = {}});
  add_instance(web(), 2);
  EXPECT_EQ(step(), "healthy healthy draining healthy");
  EXPECT_EQ(step(hours(1), Publication::Pending), "healthy healthy draining healthy");
  EXPECT_EQ(step(hours(1), Publication::Failed), "healthy healthy draining healthy");
  EXPECT_EQ(step(), "healthy healthy stopping healthy");
}

TEST_F(Rollout, ABrokenReloadDoesNotKeepAServiceFromStopping) {
  update({.drain = {}});
  web().terms.instances = 0;
  step({}, Publication::Failed);
  EXPECT_EQ(step({}, Publication::Failed), "stopping stopping stopping");
}

TEST_F(Rollout, AnInstanceThatDrainsReturnsIfItIsNeeded) {
  update();
  add_instance(web(), 2);
  step();
  step();
  web().instances[3].healthy = false;
  EXPECT_EQ(step(seconds(5)), "healthy healthy healthy unhealthy");
}

TEST_F(Rollout, HealthThatIsNotConfirmedReplacesNothing) {
  update();
  add_instance(web(), 2).confirmed = false;
  EXPECT_EQ(step(), "healthy healthy healthy healthy");
}

TEST_F(Rollout, UnavailableLetsOldInstancesStopFirst) {
  update({.unavailable = 2});
  EXPECT_EQ(step(), "healthy draining draining");
}

TEST_F(Rollout, AFailedUpdatePausesAndLaunchesTheStableVersion) {
  update();
  fail(2);
  EXPECT_EQ(launched_version(web())->number, 2);
  fail(1);
  EXPECT_EQ(launched_version(web())->number, 1);
  EXPECT_EQ(to_string(status_of(state_, web())), "web: paused, version 2, 3/3 healthy; exit 1");
  EXPECT_TRUE(is_settled(state_, web()));
}

TEST_F(Rollout, AFailedUpdateCanRollBackByItself) {
  update({.failures_max = 1, .rolls_back = true});
  fail(1);
  step();
  EXPECT_EQ(to_string(status_of(state_, web())),
            "web: ready, version 1, 3/3 healthy; version 2 was rolled back: exit 1");
}

TEST_F(Rollout, AnInstanceThatNeverBecomesHealthyHasFailed) {
  update({.failures_max = 1});
  Instance& slow = add_instance(web(), 2);
  slow.healthy = slow.proven = false;
  step();
  EXPECT_EQ(step(minutes(10) - Duration{1}), "healthy healthy healthy starting");
  EXPECT_EQ(step(Duration{1}), "healthy healthy healthy stopping");
  EXPECT_EQ(status_of(state_, web()).detail, "not healthy within 10m");
}

TEST_F(Rollout, ASurplusInstanceIsTakenWhereThereAreMost) {
  ready_service(state_, spec_of("web", 2));
  add_instance(web(), 1, "b");
  EXPECT_EQ(step(), "healthy draining healthy");
}

TEST(ServiceBackoff, DoublesUpToItsLimitAndBeginsAgainAfterAQuietTime) {
  const Terms terms{.backoff = seconds(1), .backoff_max = seconds(5)};
  Backoff backoff;
  Time now;
  for (const int delay : {1, 2, 4, 5, 5}) {
    backoff.fail(terms, now);
    backoff.fail(terms, now);  // Another instance at the same time.
    EXPECT_EQ(backoff.until() - now, seconds(delay));
    now = backoff.until();
  }
  backoff.fail(terms, now + seconds(11));
  EXPECT_EQ(backoff.until() - now, seconds(12));
}

}  // namespace
}  // namespace meseta::services
