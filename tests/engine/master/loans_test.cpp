#include "engine/master/loans.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

namespace meseta::loans_test {
namespace {

struct Role {
  const char* name;
  int running = 0;
  int guarantee = 0;
  bool lend = false;
  int offered = 0;
  int reserved = 0;  // A part of `running`.
};

Quantities cpus(std::int64_t whole) { return {{KnownName::Cpus, Quantity{whole * 1000}}}; }

// `a-2 b+2`: a has lent two CPUs, and b has borrowed them.
std::string loans(int free, const std::vector<Role>& roles) {
  Quotas quotas;
  LoanFacts facts{.free = cpus(free)};
  for (const Role& role : roles) {
    const Text name(role.name);
    quotas.set(name, {.guarantee = cpus(role.guarantee), .lend = role.lend});
    quotas.charge(quotas.hold(name), cpus(role.running + role.offered));
    facts.running[name] = cpus(role.running);
    facts.reserved.add(name, cpus(role.reserved));
    facts.unused.add(name, cpus(role.offered));
  }
  std::string text;
  RoleLoans sum;
  for (const auto& [role, own] : loans_of(quotas, facts)) {
    sum.lent += own.lent;
    sum.borrowed += own.borrowed;
    EXPECT_TRUE(facts.running[role].contains(own.borrowed));
    if (!own.lent.empty())
      text += " " + role.str() + "-" + to_string(own.lent.get(KnownName::Cpus));
    if (!own.borrowed.empty())
      text += " " + role.str() + "+" + to_string(own.borrowed.get(KnownName::Cpus));
  }
  EXPECT_TRUE(sum.lent == sum.borrowed) << text;
  return text.erase(0, 1);
}

TEST(Loans, AreWhatIsNotFreeOfAnUnusedGuarantee) {
  EXPECT_EQ(loans(4, {{"a", 1, 5, true}, {"b", 9}}), "");
  EXPECT_EQ(loans(1, {{"a", 1, 5, true}, {"b", 9}}), "a-3 b+3");
  EXPECT_EQ(loans(1, {{"a", 1, 5, true, 1}, {"b", 9}}), "a-3 b+3");
  EXPECT_EQ(loans(2, {{"a", 1, 5, true}, {"b", 9}, {"c", 0, 2}}), "a-4 b+4");
  EXPECT_EQ(loans(0, {{"a", 0, 50, true}, {"b", 9}}), "a-9 b+9");
}

TEST(Loans, AreSharedByTheUseAboveGuarantees) {
  EXPECT_EQ(loans(0, {{"a", 0, 1, true}, {"b", 5, 4}, {"c", 2}, {"d", 3, 3}}),
            "a-1 b+0.333 c+0.667");
}

TEST(Loans, AreNoReservations) {
  EXPECT_EQ(loans(0, {{"a", 0, 2, true}, {"b", 4}, {.name = "c", .running = 4, .reserved = 4}}),
            "a-2 b+2");
}

TEST(Loans, StayWithinAGuaranteeThatIsNotLent) {
  EXPECT_EQ(loans(2, {{"a", 0, 8}, {"a/x", 0, 5, true}, {"a/y", 6}, {"b", 9}}), "a/x-3 a/y+3");
}

TEST(Loans, HaveEqualSumsInAllSmallTrees) {
  for (int n = 0; n < 4096; ++n) {
    SCOPED_TRACE(n);
    const auto bits = [n](int from) { return (n >> from) & 3; };
    loans(bits(0), {{"a", bits(2), 7, bits(4) > 1},
                    {"a/x", 1, 3, bits(4) % 2 == 1},
                    {"a/y", 3 * bits(6)},
                    {"b", bits(8), 2, true},
                    {"c/z", 2 * bits(10)}});
  }
}

}  // namespace
}  // namespace meseta::loans_test
