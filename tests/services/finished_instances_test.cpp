#include "services/reconcile/finished_instances.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <array>
#include <utility>

#include "services/reconcile/instance_slots.hpp"
#include "services/reconcile/reconciler.hpp"
#include "services/status.hpp"
#include "tests/services/service_builders.hpp"

namespace meseta::services {
namespace {

// A service with `restart: on_failure`, and as much of a scheduler as launches its instances.
struct OneShotService {
  enum class Slots : std::uint8_t { Replicas, Volumes, Agents };

  OneShotService(Slots kind, std::uint32_t count) : spec(spec_of("seed", count)) {
    if (kind == Slots::Volumes) spec.task.data = {"files", 10};
    spec.terms.everywhere = kind == Slots::Agents;
    spec.terms.may_finish = true;
    spec.terms.update.order = UpdateTerms::Order::StopFirst;
    for (std::uint32_t i = 0; spec.terms.everywhere && i < count; ++i)
      agents.push_back({.epoch = 1, .number = i});
    up();
  }

  Service& service() { return *state.find("seed"); }
  std::string up() { return bring_up(state, {spec}); }

  void launch(const InstanceSlot& slot) {
    service().instances.push_back({.task = task_name("seed", ++state.launches),
                                   .version = slot.version->number,
                                   .agent = slot.agent,
                                   .phase = Instance::Phase::Running,
                                   .healthy = true,
                                   .proven = true,
                                   .confirmed = true,
                                   .index = slot.index,
                                   .may_finish = true});
  }

  void settle() {
    for (int round = 0; round < 30; ++round) {
      now = now + seconds(5);
      if (service().stage == Service::Stage::Waiting) service().stage = Service::Stage::Rolling;
      static_cast<void>(reconcile(service(), {.now = now, .agents = agents}));
      std::erase_if(service().instances, [](const Instance& one) { return one.is_stopping(); });
      const std::vector<InstanceSlot> slots =
          service().has_slots()
              ? empty_slots(service(), agents)
              : std::vector(launchable(service()), InstanceSlot{.version = &service().target});
      for (const InstanceSlot& slot : slots) launch(slot);
    }
  }

  bool end(std::size_t place, TaskState how) {
    const Instance ended = service().instances.at(place);
    service().instances.erase(service().instances.begin() + static_cast<std::ptrdiff_t>(place));
    return note_finish(service(), ended, {.task = ended.task, .state = how});
  }

  ServiceSpec spec;
  State state;
  std::vector<AgentId> agents;
  Time now;
};

RC_GTEST_PROP(FinishedInstances, ExactlyTheSlotsThatHaveNotFinishedRun, ()) {
  const auto draw = [](std::size_t end) {
    return *rc::gen::resize(100, rc::gen::inRange<std::size_t>(0, end));
  };
  const auto count = static_cast<std::uint32_t>(1 + draw(4));
  OneShotService seed(static_cast<OneShotService::Slots>(draw(3)), count);
  std::size_t finished = 0;
  for (int step = 0; step < 20; ++step) {
    seed.settle();
    RC_ASSERT(seed.service().instances.size() == count - finished);
    const ServiceStatus status = status_of(seed.state, seed.service());
    RC_ASSERT(status.state == (finished == count ? "finished" : "ready"));
    RC_ASSERT(status.settled);
    if (finished == count || draw(5) == 0) {
      if (draw(2) == 0) seed.spec.task.command += "+";
      seed.up();
      finished = 0;
      continue;
    }
    const std::array ends{TaskState::Finished, TaskState::Failed, TaskState::Killed};
    const TaskState how = ends.at(draw(ends.size()));
    RC_ASSERT(seed.end(draw(count - finished), how) == (how == TaskState::Finished));
    finished += how == TaskState::Finished ? 1 : 0;
  }
}

TEST(FinishedInstances, AnUpdateThatWaitsOrFailsDoesNotRunTheStableVersionAgain) {
  OneShotService seed(OneShotService::Slots::Replicas, 1);
  seed.settle();
  ASSERT_TRUE(seed.end(0, TaskState::Finished));
  seed.spec.task.command = "two";
  seed.up();

  for (const auto stage : {Service::Stage::Waiting, Service::Stage::Stopped}) {
    seed.service().stage = stage;
    static_cast<void>(reconcile(seed.service(), {.now = seed.now}));
    EXPECT_EQ(launchable(seed.service()), 0U);
  }
}

TEST(FinishedInstances, AnAgentThatWasAwayDoesNotRunItAgain) {
  OneShotService seed(OneShotService::Slots::Agents, 2);
  seed.settle();
  ASSERT_TRUE(seed.end(0, TaskState::Finished));
  const std::vector<AgentId> both = std::exchange(seed.agents, {seed.agents.back()});
  seed.settle();
  EXPECT_EQ(seed.service().instances.size(), 1U);

  seed.agents = both;
  seed.settle();

  ASSERT_EQ(seed.service().instances.size(), 1U);
  EXPECT_EQ(seed.service().instances[0].agent, both.back());
}

TEST(FinishedInstances, OneThatCannotTellAnExitFromAStopIsReplaced) {
  OneShotService seed(OneShotService::Slots::Replicas, 1);
  seed.settle();
  seed.service().instances[0].may_finish = false;

  EXPECT_FALSE(seed.end(0, TaskState::Finished));
}

TEST(FinishedInstances, TheNextUpSaysThatItRunsAgain) {
  OneShotService seed(OneShotService::Slots::Replicas, 1);
  seed.settle();
  ASSERT_TRUE(seed.end(0, TaskState::Finished));

  EXPECT_EQ(seed.up(), "seed: runs again as version 2\n");
  EXPECT_EQ(launchable(seed.service()), 0U);  // It first waits for its `depends_on`.
}

}  // namespace
}  // namespace meseta::services
