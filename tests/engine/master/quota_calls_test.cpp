#include <gmock/gmock.h>

#include "tests/engine/master/harness.hpp"

namespace meseta {
namespace {

using testing::HasSubstr;
using Amounts = std::vector<Quantities::Amount>;

Amounts cpus(std::int64_t whole) { return {{KnownName::Cpus, Quantity::whole(whole)}}; }

// Four agents of 4 cpus, the first one `first`; a framework in shop is offered all of them.
struct MasterQuotas : testing::Test {
  void begin(std::string_view first = "cpus:4;mem:4096") {
    m.elect();
    m.admit_agent(kAgent, agent_info(first));
    for (std::uint32_t i = 1; i < 4; ++i) m.admit_agent(SessionId{kAgent.value + i});
    m.admit_framework(kFramework, framework_info("shop"));
    ASSERT_EQ(m.offers(kFramework).size(), 4);
  }
  void set(std::vector<QuotaConfig> configs, bool forced = false) {
    m.say(kOperator, UpdateQuotas{++calls, std::move(configs), forced});
  }
  void set_and_store(std::vector<QuotaConfig> configs) {
    set(std::move(configs));
    m.store();
  }
  [[nodiscard]] std::string refusal() const {
    const auto replies = m.said<OperatorReply>(kOperator);
    return replies.size() == 1 ? replies[0].error.str() : "no reply";
  }
  // The numbers of the rescinded offers.
  [[nodiscard]] std::vector<std::uint32_t> rescinded(SessionId framework = kFramework) const {
    std::vector<std::uint32_t> numbers;
    for (const Rescind& message : m.said<Rescind>(framework)) {
      for (const OfferId id : message.offers) numbers.push_back(id.number);
    }
    return numbers;
  }
  MasterHarness m;
  std::uint64_t calls = 0;
};

using Numbers = std::vector<std::uint32_t>;

TEST_F(MasterQuotas, WhatIsRefusedIsNotStoredAndTakesNothingBack) {
  begin();
  set({{Text("org"), cpus(17), {}}});
  EXPECT_THAT(
      refusal(),
      HasSubstr("quota of role 'org', guarantees: the sum of all guarantees is too high: cpus:17"));
  set({{Text("org"), cpus(1), {}}, {Text("shop"), cpus(2), cpus(1)}});
  EXPECT_THAT(refusal(), HasSubstr("quota of role 'shop', guarantees: cpus:2 exceeds the limit"));
  EXPECT_TRUE(m.persisted<QuotasUpdated>().empty());
  EXPECT_EQ(m.master().offers(), 4);
  EXPECT_EQ(m.stats().refusals, 2);
}

TEST_F(MasterQuotas, ForcedTheyMayExceedWhatThereIs) {
  begin();
  set({{Text("org"), cpus(17), {}}, {Text("shop"), {}, cpus(15)}}, true);
  m.store();
  EXPECT_EQ(refusal(), "");
  EXPECT_EQ(m.master().allocator()->quotas().owed(), quantities("cpus:17"));
}

TEST_F(MasterQuotas, TwoOnTheWayAtOnceDoNotContradictEachOther) {
  begin();
  set({{Text("org"), {}, cpus(4)}});
  set({{Text("org/web"), cpus(5), {}}}, true);
  EXPECT_THAT(refusal(), HasSubstr("guarantees: cpus:5 exceeds the limit of role 'org' (4)"));
  set({{Text("org/web"), cpus(4), {}}});
  set({{Text("org"), {}, {}}});  // This removes the limit.
  set({{Text("org/web"), cpus(5), {}}});
  m.store();
  EXPECT_EQ(m.said<OperatorReply>(kOperator).size(), 4);
  EXPECT_EQ(m.master().allocator()->quotas().owed(), quantities("cpus:5"));
}

TEST_F(MasterQuotas, WhatOneOnItsWayGuaranteesCountsForTheCapacity) {
  begin();
  set({{Text("org"), cpus(10), {}}});
  set({{Text("dev"), cpus(7), {}}});
  EXPECT_THAT(
      refusal(),
      HasSubstr("the sum of all guarantees is too high: cpus:17 exceeds the capacity (16)"));
}

TEST_F(MasterQuotas, WhatIsConsumedBetweenCheckAndStoreIsNotTakenAway) {
  begin();
  const OfferId first{MasterHarness::kEpoch.value, 0};
  m.say(kFramework, Decline{{first}, hours(1)});
  set({{Text("org"), {}, cpus(1)}});
  m.admit_framework(kOther, framework_info("org"));  // Stores the quota as well.
  m.run();
  EXPECT_EQ(m.master().allocator()->quotas().consumed(Text("org")), quantities("cpus:1;mem:4096"));
}

TEST_F(MasterQuotas, WhatIsLackingIsTakenBackAgentByAgentInTheOrderOfIds) {
  begin();
  set_and_store({{Text("org"), cpus(5), {}}});
  EXPECT_EQ(rescinded(), (Numbers{0, 1}));
  m.advance(seconds(1));
  EXPECT_EQ(m.master().allocator()->quotas().owed(), quantities("cpus:5"));
}

TEST_F(MasterQuotas, WhatIsFreeNeedNotBeTakenBack) {
  begin();
  m.say(kFramework, Decline{{{MasterHarness::kEpoch.value, 2}}, hours(1)});
  set_and_store({{Text("org"), cpus(4), {}}});
  EXPECT_EQ(rescinded(), Numbers{});
  set_and_store({{Text("org"), cpus(5), {}}});
  EXPECT_EQ(rescinded(), Numbers{0});
}

TEST_F(MasterQuotas, WhatIsFreeOnAnAgentWithoutSessionDoesNotCount) {
  begin();
  m.close(SessionId{kAgent.value + 3});
  set_and_store({{Text("org"), cpus(4), {}}});
  EXPECT_EQ(rescinded(), Numbers{0});
}

TEST_F(MasterQuotas, ThereAreAsManyAgentsAsFrameworksInTheRoleOrBelowIt) {
  begin();
  m.admit_framework(kOther, framework_info("org"));
  m.admit_framework(SessionId{23}, framework_info("org/web"));
  m.admit_framework(SessionId{24}, framework_info("org/db"));
  m.admit_framework(SessionId{25}, framework_info("organ"));
  m.close(SessionId{24});
  set_and_store({{Text("org"), cpus(1), {}}});
  EXPECT_EQ(rescinded(), (Numbers{0, 1}));
}

TEST_F(MasterQuotas, OffersWithoutWhatIsLackingStay) {
  begin("mem:4096;cpus(shop):4");
  set_and_store({{Text("org"), cpus(4), {}}});
  EXPECT_EQ(rescinded(), Numbers{1});
}

TEST_F(MasterQuotas, OffersOfTheRoleAndOfThoseBelowItStay) {
  begin();
  m.say(kFramework, Decline{{{MasterHarness::kEpoch.value, 0}}, hours(1)});
  m.admit_framework(kOther, framework_info("org/web"));
  m.advance(seconds(1));
  ASSERT_EQ(m.said<Offers>(kOther).size(), 1);
  set_and_store({{Text("org"), cpus(8), {}}});
  EXPECT_EQ(rescinded(kOther), Numbers{});
  EXPECT_EQ(rescinded(), Numbers{1});
}

TEST_F(MasterQuotas, ALimitTakesBackOnlyAsManyOffersAsExceedIt) {
  begin();
  set_and_store({{Text("shop"), {}, cpus(16)}, {Text("org"), {}, cpus(0)}});
  EXPECT_EQ(rescinded(), Numbers{});
  set_and_store({{Text("shop"), {}, cpus(9)}});
  EXPECT_EQ(refusal(), "");
  EXPECT_EQ(rescinded(), (Numbers{0, 1}));
}

TEST_F(MasterQuotas, AReservationStandsInTheWayOfALimitEvenIfItIsOffered) {
  begin("cpus(shop):4;mem:4096");
  set({{Text("shop"), {}, cpus(3)}});
  EXPECT_THAT(refusal(), HasSubstr("the role's consumed cpus:4 exceeds the limit (3)"));
  set_and_store({{Text("shop"), {}, cpus(4)}});
  EXPECT_EQ(rescinded(), (Numbers{1, 2, 3}));
}

TEST(MasterQuotasRecorded, ARoleWithoutARecordHasTheQuotaOfTheOptions) {
  MasterHarness m({.allocator = {.quotas = {{Text("a"), cpus(1), {}}, {Text("b"), cpus(2), {}}}}});
  m.elect({QuotasUpdated{{{Text("b"), {}, {}}, {Text("c"), cpus(4), {}}}}});
  EXPECT_EQ(m.master().allocator()->quotas().owed(), quantities("cpus:5"));
}

TEST(MasterQuotasRecorded, ThoseOfTheOptionsDoNotCountIfTheyDoNotGoWithTheRecord) {
  MasterHarness m({.allocator = {.quotas = {{Text("a"), {}, cpus(1)}, {Text("b"), cpus(2), {}}}}});
  m.elect({QuotasUpdated{{{Text("a/x"), cpus(4), {}}}}});
  EXPECT_EQ(m.master().allocator()->quotas().owed(), quantities("cpus:4"));
}

TEST(MasterQuotasRecorded, ThereMayBeMoreThanOneListCanHold) {
  MasterHarness m;
  std::vector<Record> records;
  for (std::size_t i = 0; i <= 2 * kQuotaConfigsMax; ++i) {
    records.push_back(QuotasUpdated{{{Text("role-" + std::to_string(i)), cpus(1), {}}}});
  }
  m.elect(records);
  EXPECT_EQ(m.master().allocator()->quotas().owed(), quantities("cpus:2049"));
}

}  // namespace
}  // namespace meseta
