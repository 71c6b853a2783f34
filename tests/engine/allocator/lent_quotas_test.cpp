#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <utility>
#include <vector>

#include "engine/allocator/quotas.hpp"

namespace meseta::lent_quotas_test {
namespace {

Quantities some_cpus() { return {{KnownName::Cpus, Quantity::whole(*rc::gen::inRange(0, 9))}}; }

RC_GTEST_PROP(LentQuotas, HaveTheHeadroomOfQuotasWithoutThem, ()) {
  Quotas lending;
  Quotas without;
  std::vector<Text> lenders;
  std::vector<std::pair<RoleSlot, RoleSlot>> roles;
  for (const char* const name : {"a", "a/b", "a/b/c", "a-b", "a/d", "e"}) {
    const Text role(name);
    const Quota quota{.guarantee = some_cpus()};
    lending.set(role, quota);
    !quota.empty() && *rc::gen::arbitrary<bool>() ? lenders.push_back(role)
                                                  : without.set(role, quota);
    roles.emplace_back(lending.hold(role), without.hold(role));
  }
  lending.lend(lenders);
  for (int i = 0; i < 6; ++i) {
    RC_ASSERT(lending.headroom() == without.owed());
    for (const auto& both : roles) {
      RC_ASSERT(lending.own_headroom(both.first) == without.unsatisfied(both.second));
    }
    const auto charged = *rc::gen::elementOf(roles);
    const Quantities amount = some_cpus();
    lending.charge(charged.first, amount);
    without.charge(charged.second, amount);
  }
}

TEST(RolePriorities, ComeFromTheNearestRoleThatHasThem) {
  Quotas quotas;
  quotas.set(Text("a"), {.priority = 3, .priority_max = 10});
  quotas.set(Text("a/low"), {.priority_max = 1});
  quotas.set(Text("a/high"), {.priority = 20});
  const auto effective = [&](const char* role, std::optional<Priority> own) {
    return quotas.priorities(Text(role)).effective(own, {});
  };
  EXPECT_EQ(effective("a/x/y", {}), 3);
  EXPECT_EQ(effective("a/x/y", 99), 10);
  EXPECT_EQ(effective("a/low", {}), 1);
  EXPECT_EQ(effective("a/high", 99), 20);
  EXPECT_EQ(effective("b", 99), 0);
  EXPECT_EQ(effective("b", -5), -5);
  EXPECT_FALSE(quotas.any());
}

}  // namespace
}  // namespace meseta::lent_quotas_test
