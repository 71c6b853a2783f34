#include "services/offer_requests.hpp"

#include "engine/scheduler/driver.hpp"
#include "services/policy.hpp"
#include "tests/builders/offer.hpp"
#include "tests/builders/subscription.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services::offer_requests_test {
namespace {

constexpr SessionId kSession{31};

struct EmptyHost final : Host {
  Text payload(const Service&, const TaskSpec&, const Instance&) override { return {}; }
  [[nodiscard]] bool master_preempts() const override { return preempts; }
  bool preempts = false;
};

class OfferRequestsTest : public testing::Test {
 protected:
  void begin(State state) {
    policy_.emplace(std::move(state), host_, nullptr);
    driver_.emplace(Driver::Options{.info = make_ref(FrameworkInfo{.roles = {Text("*")}})},
                    *policy_);
    stage_.enter(*driver_);
    subscribe(stage_, kSession);
  }
  void begin(const ServiceSpec& spec) {
    State state;
    bring_up(state, {spec});
    begin(std::move(state));
  }
  void offer_copy(const char* shape, Unavailability away = {}) {
    Offers message{{offer({.left = "cpus:1"})}};
    message.offers[0].shape = Text(shape);
    message.offers[0].unavailability = away;
    stage_.say(kSession, std::move(message));
  }
  // What it asks for in so much time.
  std::string calls(Duration span = milliseconds(10)) {
    stage_.advance(span);
    std::string all;
    for (const RequestOffers& call : stage_.said<RequestOffers>()) {
      if (call.demand.shapes.empty()) all += "all ";
      for (const auto& [shape, count] : call.demand.shapes) {
        all += std::to_string(count) + " " + to_string(shape->resources) + " +" +
               std::to_string(shape->ports) + " ";
        for (const ConstraintGroup& group : shape->constraints) {
          for (const auto& one : group.constraints) all += "(" + meseta::to_string(one) + ") ";
        }
      }
    }
    return all + (stage_.said<Revive>().empty() ? "" : "revive");
  }

  std::shared_ptr<EmptyHost> host_ = std::make_shared<EmptyHost>();
  Stage stage_;
  std::optional<ServicesPolicy> policy_;
  std::optional<Driver> driver_;
};

TEST_F(OfferRequestsTest, AServiceAsksForAsManyCopiesAsItLacksAndHas) {
  State state;
  Service& web = ready_service(state, spec_of("web", 2));
  web.terms.instances = 3;
  web.target.task.ports = {{.host = 80}, {}};
  begin(std::move(state));
  EXPECT_EQ(calls(), "3 cpus:1;ports:[80-80] +1 revive");
}

TEST_F(OfferRequestsTest, ItAsksForNothingWhenAllIsLaunched) {
  begin(spec_of("web", 1));
  calls();
  offer_copy("web");
  EXPECT_EQ(calls(), "0 cpus:1 +0 ");
  EXPECT_EQ(stage_.said<Accept>().size(), 1);
}

TEST_F(OfferRequestsTest, ItAsksForAllOffersIfNoCopyComes) {
  begin(spec_of("web", 1));
  calls();
  offer_copy("another");
  calls();
  EXPECT_TRUE(stage_.said<Accept>().empty());
  EXPECT_EQ(calls(OfferRequests::kPatience), "all revive");
  EXPECT_EQ(calls(seconds(1)), "");
}

TEST_F(OfferRequestsTest, ItAsksForAllOffersIfACopyIsOnAnAgentThatLeaves) {
  begin(spec_of("web", 1));
  calls();
  offer_copy("web", {.start = Time{} + days(1)});
  EXPECT_EQ(calls(), "all revive");
  EXPECT_TRUE(stage_.said<Accept>().empty());
}

TEST_F(OfferRequestsTest, AMasterThatPreemptsIsAskedForWhatIsMissingUntilItComes) {
  host_->preempts = true;
  State state;
  ready_service(state, spec_of("web", 2)).terms.instances = 3;
  begin(std::move(state));
  EXPECT_EQ(calls(), "revive");
  EXPECT_EQ(calls(OfferRequests::kPatience), "1 cpus:1 +0 revive");
  EXPECT_EQ(calls(seconds(1)), "");
  offer_copy("web", {.start = Time{} + days(1)});
  EXPECT_EQ(calls(), "0 cpus:1 +0 ");
  EXPECT_EQ(stage_.said<Accept>().size(), 1);
}

TEST_F(OfferRequestsTest, RoomIsAskedForInEmptyPlacesFirstAndNeverInFullOnes) {
  host_->preempts = true;
  ServiceSpec spec = spec_of("web", 3);
  spec.task.spread = "rack";
  spec.task.spread_max = 2;
  State state;
  Service& web = ready_service(state, spec);
  web.terms.instances = 6;
  web.instances[0].place = web.instances[1].place = "a";
  web.instances[2].place = "b";
  begin(std::move(state));
  EXPECT_EQ(calls(), "revive");
  const std::string open = "1 cpus:1 +0 (rack exists) (rack text_not_equals 'a') ";
  EXPECT_EQ(calls(OfferRequests::kScanDuration), open + "(rack text_not_equals 'b') revive");
  EXPECT_EQ(calls(seconds(5)), open + "revive");
}

TEST_F(OfferRequestsTest, WhatNoShapeCanSayGetsLooksAndLendsBetweenThem) {
  host_->preempts = true;
  ServiceSpec spec = spec_of("web", 1);
  spec.task.constraints = {{.property = "domain"}};
  begin(spec);
  EXPECT_EQ(calls(), "revive");
  EXPECT_EQ(calls(OfferRequests::kScanDuration), "0 cpus:1 +0 ");
  EXPECT_EQ(calls(OfferRequests::kScanPauseMin), "all revive");
  EXPECT_EQ(calls(OfferRequests::kScanDuration), "0 cpus:1 +0 ");
}

TEST_F(OfferRequestsTest, AThousandInstancesAreOfferedOnDemand) {
  begin(spec_of("web", 1000));
  EXPECT_EQ(calls(), "1000 cpus:1 +0 revive");
}

TEST_F(OfferRequestsTest, MoreInstancesNeedAllOffers) {
  begin(spec_of("web", 1001));
  EXPECT_EQ(calls(), "revive");
}

TEST_F(OfferRequestsTest, SpreadingNeedsAllOffers) {
  ServiceSpec spec = spec_of("web", 2);
  spec.task.spread = "rack";
  begin(spec);
  EXPECT_EQ(calls(), "revive");
}

}  // namespace
}  // namespace meseta::services::offer_requests_test
