#include "backends/sim/faults/draw.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <set>

#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/faults/victims.hpp"
#include "model/scenario/fault_kinds.hpp"

namespace meseta {
namespace {

std::vector<FaultSpec::Kind> every_kind() {
  std::vector<FaultSpec::Kind> all;
  for (const FaultKind& kind : fault_kinds()) all.push_back(kind.kind);
  return all;
}

class DrawTest : public testing::Test {
 protected:
  DrawTest() {
    scenario_.policy.masters = 3;
    scenario_.cluster = {{.name = "a", .count = 5, .domain = "eu/a"}, {.name = "b", .count = 2}};
    scenario_.frameworks = {{.name = "web"}, {.name = "etl", .count = 3}};
  }
  std::vector<FaultSpec> draw(std::uint64_t seed) {
    return draw_faults(scenario_, allowed_, seconds(10), minutes(10), seed);
  }

  Scenario scenario_;
  std::vector<FaultSpec::Kind> allowed_ = every_kind();
};

TEST_F(DrawTest, EachFaultIsOneAScenarioMayHave) {
  const Topology topology(scenario_.cluster);
  for (std::uint64_t seed = 0; seed < 1000; ++seed) {
    const std::vector<FaultSpec> faults = draw(seed);
    ASSERT_FALSE(faults.empty()) << seed;
    for (const FaultSpec& fault : faults) {
      const FaultKind& kind = fault_kind(fault.kind);
      ASSERT_GE(fault.at, seconds(10));
      ASSERT_LE(fault.at + fault.heal.value_or(milliseconds(1)), minutes(10));
      ASSERT_EQ(fault.heal.has_value(), kind.heals != FaultKind::Heals::AtOnce);
      ASSERT_GE(fault.size, kind.size_min);
      ASSERT_LE(fault.size, kind.size_max);
      const Victims victims = victims_of(fault, scenario_, topology);
      ASSERT_EQ(victims.indices.empty(), fault.master == FaultSpec::kLeader) << seed;
      ASSERT_TRUE(kind.hits(victims.role == Boot::Role::Master  ? FaultKind::Masters
                            : victims.role == Boot::Role::Agent ? FaultKind::Agents
                                                                : FaultKind::Frameworks));
    }
  }
}

TEST_F(DrawTest, EachKindIsOffInSomeRunsAndOnInOthers) {
  std::vector<std::uint32_t> runs(fault_kinds().size());
  for (std::uint64_t seed = 0; seed < 1000; ++seed) {
    std::set<FaultSpec::Kind> on;
    for (const FaultSpec& fault : draw(seed)) on.insert(fault.kind);
    for (const FaultSpec::Kind kind : on) ++runs[static_cast<std::size_t>(kind)];
  }
  // A quarter of the runs has half of them, the next one a quarter, and so on: 234 of 1000.
  for (const FaultKind& kind : fault_kinds()) {
    const std::uint32_t on = runs[static_cast<std::size_t>(kind.kind)];
    const bool needs_services = kind.kind == Trouble::FailCard ||
                                kind.kind == Trouble::FailImages || kind.kind == Trouble::TakeRoom;
    EXPECT_EQ(on > 170, !needs_services) << kind.name;
    EXPECT_LT(on, 300);
  }
}

TEST_F(DrawTest, SomeRunsHaveFewKindsAndOthersHalfOfThem) {
  std::size_t few = 0;
  std::size_t many = 0;
  for (std::uint64_t seed = 0; seed < 1000; ++seed) {
    std::set<FaultSpec::Kind> on;
    for (const FaultSpec& fault : draw(seed)) on.insert(fault.kind);
    if (on.size() <= fault_kinds().size() / 8) ++few;
    if (on.size() >= fault_kinds().size() * 3 / 8) ++many;
  }
  EXPECT_GT(few, 250);
  EXPECT_GT(many, 200);
}

TEST_F(DrawTest, OneKindMoreMovesNoOtherFault) {
  for (std::uint64_t seed = 0; seed < 200; ++seed) {
    allowed_ = every_kind();
    std::vector<FaultSpec> all = draw(seed);
    const FaultSpec::Kind dropped = all.front().kind;
    std::erase(allowed_, dropped);
    std::erase_if(all, [&](const FaultSpec& fault) { return fault.kind == dropped; });
    if (!all.empty()) {
      ASSERT_EQ(draw(seed), all) << seed;
    }
  }
}

TEST_F(DrawTest, WhereNobodyCanBeHitThereIsNoFault) {
  scenario_.cluster.clear();
  scenario_.frameworks.clear();
  std::erase_if(allowed_,
                [](FaultSpec::Kind kind) { return fault_kind(kind).hits(FaultKind::Masters); });
  EXPECT_TRUE(draw(1).empty());
}

}  // namespace
}  // namespace meseta
