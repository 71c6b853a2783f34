// Volumes that several clients have at the same time.
#include <gtest/gtest.h>

#include <string>

#include "engine/allocator/offer_diagnosis.hpp"
#include "tests/builders/allocation.hpp"

namespace meseta::sharing_test {
namespace {

using Lines = Allocation::Lines;

const Resource kVolume = shared_volume("v", "eng");
const Resources kShared(kVolume);

// One agent with a volume that eng shares; a client is offered at most one cpu of it.
struct Sharing : Allocation {
  explicit Sharing(const char* max_offer = "cpus:1", const char* smallest = "cpus:0.01|mem:32")
      : Allocation({.batch = std::nullopt,
                    .smallest_offers = *parse_smallest_offers(smallest),
                    .max_offer = *parse_max_offer(max_offer)}) {}

  void machine(std::string_view text) {
    allocator.add_agent(agent_id(1), resources(text) + kShared, now);
  }
  void sharer(std::uint32_t n, const std::vector<std::string>& roles = {"eng"}) {
    allocator.add_framework({.framework = framework_id(n),
                             .name = Text("framework-" + std::to_string(n)),
                             .roles = texts(roles),
                             .capabilities = {.shared_resources = true}});
  }
  Resources offered(std::size_t i) { return offers[1].at(i).resources; }
  void launch(std::size_t i, const Resources& task) {
    Grant& grant = offers[1].at(i);
    allocator.launch(grant.framework, grant.role, grant.agent, task);
    tasks[1].push_back({grant.framework, grant.agent, grant.role, task});
    grant.resources -= task;
  }
  [[nodiscard]] Resources free() const { return allocator.free(agent_id(1)); }
  [[nodiscard]] std::uint64_t uses() const { return allocator.uses(agent_id(1), kVolume); }
};

TEST(AllocatorSharing, AVolumeIsOfferedToOneInARunAndToTheNextOneInTheNextRun) {
  Sharing cluster;
  cluster.machine("cpus:4");
  cluster.sharer(1);
  cluster.sharer(2);

  EXPECT_EQ(cluster.run(), (Lines{"1 -> 1 (eng)", "1 -> 2 (eng)"}));
  EXPECT_EQ(cluster.offered(0), resources("cpus:1") + kShared);
  EXPECT_EQ(cluster.offered(1), resources("cpus:1"));
  EXPECT_EQ(cluster.wait(seconds(1)), (Lines{"1 -> 2 (eng)", "1 -> 1 (eng)"}));
  EXPECT_EQ(cluster.offered(2), resources("cpus:1") + kShared);
  EXPECT_EQ(cluster.offered(3), resources("cpus:1"));
  EXPECT_EQ(cluster.uses(), 2);
}

TEST(AllocatorSharing, WhoDoesNotKnowOfItOrIsInAnotherRoleIsOfferedTheRest) {
  Sharing cluster;
  cluster.machine("cpus:4");
  cluster.framework(1, {"eng"});
  cluster.sharer(2, {"ops"});

  EXPECT_EQ(cluster.run(), (Lines{"1 -> 1 (eng)", "1 -> 2 (ops)"}));
  EXPECT_EQ(cluster.offered(0), resources("cpus:1"));
  EXPECT_EQ(cluster.offered(1), resources("cpus:1"));
}

TEST(AllocatorSharing, HoweverOftenSomebodyHoldsItItCountsOnceInHisShare) {
  Sharing cluster;
  cluster.machine("cpus:4;disk:300");
  cluster.sharer(1, {"eng", "eng/web"});
  EXPECT_EQ(cluster.run(), (Lines{"1 -> 1 (eng)", "1 -> 1 (eng/web)"}));
  cluster.launch(0, resources("cpus:0.5") + kShared);
  EXPECT_EQ(cluster.wait(seconds(1)), (Lines{"1 -> 1 (eng/web)", "1 -> 1 (eng)"}));
  cluster.allocator.occupy(Allocation::framework_id(1), Text("eng"), Allocation::agent_id(1),
                           kShared, cluster.now);

  EXPECT_EQ(cluster.uses(), 3);
  EXPECT_EQ(cluster.allocator.used(Allocation::framework_id(1)), quantities("cpus:0.5;disk:100"));
  EXPECT_EQ(cluster.allocator.offered(Allocation::framework_id(1)),
            quantities("cpus:3.5;disk:400"));
  const Allocator::Share share = cluster.allocator.dominant_share(Allocation::framework_id(1));
  EXPECT_EQ(share.part, share.whole);  // All cpus, and all of the disk: not more.
}

TEST(AllocatorSharing, ItIsFreeWhenNobodyHoldsItAnyMore) {
  Sharing cluster;
  cluster.machine("cpus:4");
  cluster.sharer(1);
  EXPECT_EQ(cluster.free(), resources("cpus:4") + kShared);
  EXPECT_EQ(cluster.run().size(), 1);
  EXPECT_EQ(cluster.free(), resources("cpus:3"));
  cluster.launch(0, resources("cpus:1") + kShared);
  cluster.allocator.occupy(Allocation::framework_id(1), Text("eng"), Allocation::agent_id(1),
                           kShared, cluster.now);
  cluster.end_tasks(1);
  EXPECT_EQ(cluster.free(), resources("cpus:4"));

  cluster.allocator.release(Allocation::framework_id(1), Text("eng"), Allocation::agent_id(1),
                            kShared, cluster.now);
  EXPECT_EQ(cluster.free(), resources("cpus:4") + kShared);
  EXPECT_EQ(cluster.uses(), 0);
}

TEST(AllocatorSharing, OneThatSomebodyHoldsIsNoReasonForAnOffer) {
  Sharing cluster("", "");  // Whatever is not empty is an offer.
  cluster.machine("");
  cluster.sharer(1);
  cluster.sharer(2);

  EXPECT_EQ(cluster.wait(hours(1)), Lines{"1 -> 1 (eng)"});
  cluster.decline(1, days(1));
  EXPECT_EQ(cluster.wait(hours(1)), Lines{"1 -> 2 (eng)"});
  cluster.launch(0, kShared);
  EXPECT_EQ(cluster.wait(hours(1)), Lines{});

  cluster.allocator.update_agent(Allocation::agent_id(1), resources("cpus:1") + kShared,
                                 cluster.now);
  EXPECT_EQ(cluster.run(), Lines{"1 -> 1 (eng)"});
  EXPECT_EQ(cluster.offered(1), resources("cpus:1") + kShared);
}

TEST(AllocatorSharing, WhoRefusedItIsNotOfferedIt) {
  Sharing cluster("");
  cluster.machine("cpus:4");
  cluster.sharer(1);
  EXPECT_EQ(cluster.run(), Lines{"1 -> 1 (eng)"});
  cluster.launch(0, resources("cpus:1"));
  cluster.decline(1, hours(1));
  EXPECT_EQ(cluster.wait(minutes(59)), Lines{});
}

TEST(AllocatorSharing, AVolumeThatTheAgentNoLongerHasComesBackToNobody) {
  Sharing cluster;
  cluster.machine("cpus:4");
  cluster.sharer(1);
  EXPECT_EQ(cluster.run().size(), 1);
  cluster.launch(0, resources("cpus:1") + kShared);
  cluster.allocator.update_agent(Allocation::agent_id(1), resources("cpus:4"), cluster.now);
  EXPECT_EQ(cluster.uses(), 1);
  cluster.end_tasks(1);

  EXPECT_EQ(cluster.free(), resources("cpus:4"));
  cluster.allocator.remove_agent(Allocation::agent_id(1), cluster.now);
}

TEST(AllocatorSharing, OneThatIsMadeOfAnOfferMayBeOfferedToOthersAtOnce) {
  Sharing cluster("");
  cluster.agent(1, "cpus:1;disk(eng):100;cpus(eng/web):1");
  cluster.sharer(1);
  cluster.sharer(2, {"eng/web"});
  EXPECT_EQ(cluster.run(), (Lines{"1 -> 1 (eng)", "1 -> 2 (eng/web)"}));
  cluster.allocator.decline(Allocation::framework_id(2), Text("eng/web"), Allocation::agent_id(1),
                            resources("cpus(eng/web):1"), cluster.now, days(1));
  EXPECT_EQ(cluster.wait(seconds(9)), Lines{});

  Resource made = kVolume;
  made.reservations = make_ref(ReservationStack{reservation("eng", ReservationType::Static)});
  cluster.allocator.convert(Allocation::framework_id(1), Text("eng"), Allocation::agent_id(1),
                            resources("disk(eng):100"), Resources(made));
  EXPECT_EQ(cluster.wait({}), Lines{"1 -> 2 (eng/web)"});
  EXPECT_EQ(cluster.offered(2), resources("cpus(eng/web):1") + Resources(made));
  EXPECT_EQ(cluster.allocator.uses(Allocation::agent_id(1), made), 2);
  EXPECT_EQ(cluster.allocator.offered(Allocation::framework_id(1)), quantities("cpus:1;disk:100"));
}

// Framework 1 is offered all there is.
struct Offered : Sharing {
  Offered() : Sharing("") {
    machine("cpus:4");
    sharer(1);
    EXPECT_EQ(run().size(), 1);
  }
  void unmake() {
    const Resources disk = resources("disk:100").push_reservation(reservation("eng"));
    allocator.convert(framework_id(1), Text("eng"), agent_id(1), kShared, disk);
  }
};

TEST(AllocatorSharing, OneThatNobodyElseHoldsMayCeaseToBe) {
  Offered cluster;
  cluster.unmake();
  EXPECT_EQ(cluster.uses(), 0);
  EXPECT_EQ(cluster.allocator.offered(Allocation::framework_id(1)), quantities("cpus:4;disk:100"));
}

TEST(AllocatorSharingDeathTest, OneThatATaskUsesDoesNotCeaseToBe) {
  Offered cluster;
  cluster.allocator.occupy(Allocation::framework_id(1), Text("eng"), Allocation::agent_id(1),
                           kShared, cluster.now);
  EXPECT_DEATH(cluster.unmake(), "uses");
}

TEST(AllocatorSharingDeathTest, MoreUsesThanWereOfferedAreNotLaunched) {
  Offered cluster;
  EXPECT_DEATH(cluster.launch(0, kShared + kShared), "uses");
}

// Both holders are blocked at the time of the question, so it takes the volume out of the share of
// their role and puts it back.
TEST(AllocatorSharing, AskingWhyLeavesNoVolumeInTheShareOfARole) {
  Sharing cluster("cpus:2");
  cluster.machine("cpus:2");
  cluster.agent(2, "cpus(ops):1");
  cluster.framework(3, {"ops"});
  for (const std::uint32_t n : {1, 2}) {
    cluster.sharer(n);
    const Grant& task =
        cluster.tasks[1].emplace_back(Grant{Sharing::framework_id(n), Sharing::agent_id(1),
                                            Text("eng"), resources("cpus:1") + kShared});
    cluster.allocator.occupy(task.framework, task.role, task.agent, task.resources, cluster.now);
  }
  const OfferDiagnosisQuery question{.framework = Sharing::framework_id(3)};
  ASSERT_TRUE(cluster.allocator.diagnose(question, cluster.now).has_value());

  cluster.end_tasks(1);
  cluster.revive(1);

  EXPECT_EQ(cluster.run(), (Lines{"1 -> 1 (eng)", "2 -> 3 (ops)"}));
}

}  // namespace
}  // namespace meseta::sharing_test
