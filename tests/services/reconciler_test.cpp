#include "services/reconcile/reconciler.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <algorithm>
#include <vector>

#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

std::uint32_t draw_below(std::uint32_t end) {
  return *rc::gen::resize(100, rc::gen::inRange<std::uint32_t>(0, end));
}

// A service in an update. It has one instance in each slot, of either version and any health.
struct DrawnUpdate {
  enum class Slots : std::uint8_t { Replicas, Volumes, Agents };

  DrawnUpdate() {
    ServiceSpec spec = spec_of("web", 1 + draw_below(5));
    if (slots == Slots::Volumes) spec.task.data = {"files", 10};
    service = ready_service(state, spec);
    Terms& terms = service.terms;
    terms.everywhere = slots == Slots::Agents;
    terms.at_least = draw_below(terms.instances + 1);
    terms.update.at_once = 1 + draw_below(3);
    terms.update.unavailable = draw_below(3);
    if (draw_below(2) == 0) terms.update.order = UpdateTerms::Order::StopFirst;
    service.target.number = ++service.versions;
    service.stage = Service::Stage::Rolling;
    for (Instance& one : service.instances) {
      one.index = static_cast<std::uint32_t>(agents.size());
      one.agent = agents.emplace_back(AgentId{.epoch = 1, .number = one.index});
      one.version = 1 + draw_below(2);
      one.healthy = draw_below(4) != 0;
      if (slots != Slots::Agents && draw_below(6) == 0) one.stop_request.reason = StopReason::Stale;
    }
  }

  void step() {
    static_cast<void>(
        reconcile(service, {.now = {}, .agents = std::span(agents).first(agent_count())}));
  }
  [[nodiscard]] std::size_t agent_count() const {
    return slots == Slots::Agents ? agents.size() : 0;
  }
  [[nodiscard]] std::int64_t serving() const {
    return std::ranges::count_if(service.instances, &Instance::listed);
  }
  // Returns how many instances must serve on, by the words of the manual.
  [[nodiscard]] std::int64_t floor() const {
    const Terms& terms = service.terms;
    const bool leaves_gaps = slots != Slots::Replicas || service.stops_first();
    const std::int64_t gaps =
        std::max(terms.update.unavailable, leaves_gaps ? terms.update.at_once : 0);
    return std::max<std::int64_t>(terms.at_least, terms.instances - gaps);
  }

  Slots slots = static_cast<Slots>(draw_below(3));
  State state;
  Service service;
  std::vector<AgentId> agents;
};

// Returns how many of three healthy instances serve after the first step of an update.
std::int64_t serving_in_update(ServiceSpec spec) {
  spec.terms.instances = 3;
  State state;
  Service& web = ready_service(state, spec);
  for (std::uint32_t i = 0; i < 3; ++i) web.instances[i].index = i;
  web.target.number = ++web.versions;
  web.stage = Service::Stage::Rolling;
  static_cast<void>(reconcile(web, {}));
  return std::ranges::count_if(web.instances, &Instance::listed);
}

TEST(Reconciler, CountsTheStopsOfOneStepTogether) {
  ServiceSpec spec = spec_of("web", 3);
  spec.terms.update.unavailable = 1;
  EXPECT_EQ(serving_in_update(spec), 2);
  spec.task.data = {"files", 10};
  spec.terms.update.at_once = 2;
  EXPECT_EQ(serving_in_update(spec), 1);
  spec.terms.at_least = 2;
  EXPECT_EQ(serving_in_update(spec), 2);
}

RC_GTEST_PROP(Reconciler, StopsNoHealthyInstanceBelowTheFloorOfItsTerms, ()) {
  DrawnUpdate drawn;
  const std::int64_t before = drawn.serving();
  drawn.step();
  RC_ASSERT(drawn.serving() >= std::min(before, drawn.floor()));
}

RC_GTEST_PROP(Reconciler, StopsAsManyUnwantedInstancesAsItsTermsAllow, ()) {
  DrawnUpdate drawn;
  drawn.step();
  const auto is_unwanted = [](const Instance& one) {
    return one.version == 1 || one.stop_request.is_urgent();
  };
  for (const Instance& one : drawn.service.instances) {
    if (!is_unwanted(one)) RC_ASSERT(one.live() && !one.draining);
    if (is_unwanted(one) && one.listed()) RC_ASSERT(drawn.serving() <= drawn.floor());
  }
}

class ReconcilerOfJobs : public testing::Test {
 protected:
  ReconcilerOfJobs() {
    ServiceSpec spec = spec_of("job", 2);
    spec.terms = {.job = true, .instances = 2};
    bring_up(state_, {spec});
    for (int i = 0; i < 2; ++i) add_instance(job(), job().target.number);
  }
  Service& job() { return *state_.find("job"); }
  void step() { static_cast<void>(reconcile(job(), {.now = {}})); }

  State state_;
};

TEST_F(ReconcilerOfJobs, KillsARunOnlyWhenItsDrainIsOverdueAndStillCountsItsResult) {
  job().instances[0].stop_request = {.reason = StopReason::Drain};
  job().instances[1].stop_request = {.reason = StopReason::Drain, .overdue = true};
  step();

  EXPECT_FALSE(job().instances[0].is_to_be_killed());
  EXPECT_TRUE(job().instances[1].is_to_be_killed());
  EXPECT_TRUE(job().instances[1].live());
}

TEST_F(ReconcilerOfJobs, StopsEvenTheLostRunsOfARemovedJob) {
  job().instances[0].note_lost();
  step();
  EXPECT_TRUE(job().instances[0].is_lost());

  job().removed = true;
  step();
  EXPECT_TRUE(std::ranges::all_of(job().instances, &Instance::is_stopping));
}

TEST(Service, FindsEachInstanceAlsoIfOneIsOutOfOrder) {
  State state;
  Service& service = ready_service(state, spec_of("web", 100));
  std::swap(service.instances[3], service.instances.back());
  for (Instance& instance : service.instances) EXPECT_EQ(service.find(instance.task), &instance);
  EXPECT_EQ(service.find(task_name("web", 101)), nullptr);
}

}  // namespace
}  // namespace meseta::services
