#include "harness/faults/draw_external.hpp"

#include <gtest/gtest.h>

#include <map>
#include <set>

#include "model/reader/external_section.hpp"
#include "model/scenario/external_kinds.hpp"
#include "model/scenario/fault_kinds.hpp"
#include "text/json_text.hpp"

namespace meseta::harness {

namespace {

Scenario rack_for(Duration duration) {
  Scenario scenario;
  scenario.duration = duration;
  scenario.cluster = {{.name = "rack", .count = 3}};
  return scenario;
}

TEST(DrawExternal, EachFaultEndsInTimeAndCanBeReadAgain) {
  AllowedFaults all;
  for (const ExternalKind& kind : external_kinds()) all.external.push_back(kind.kind);
  for (const FaultKind& kind : fault_kinds()) all.cluster.push_back(kind.kind);
  for (std::uint64_t seed = 0; seed < 1'000; ++seed) {
    const Duration duration = seconds(1) * (1 << seed % 16);
    const Scenario scenario = rack_for(duration);
    const auto faults = draw_external_faults(scenario, all, seed);
    EXPECT_TRUE(faults == draw_external_faults(scenario, all, seed)) << seed;
    for (const ExternalFault& fault : faults) {
      const auto read = read_external_fault(json_text(yaml_of_fault(fault)), scenario);
      ASSERT_TRUE(read) << seed << ": " << read.error().message;
      EXPECT_TRUE(*read == fault) << seed << ": " << describe_fault(fault);
      EXPECT_LE((fault.trigger.delay + fault.heal.value_or(Duration{})).ns, duration.ns) << seed;
    }
  }
}

TEST(DrawExternal, OnlyTheAllowedKindIsDrawn) {
  for (const ExternalKind& kind : external_kinds()) {
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
      const auto faults = draw_external_faults(rack_for(minutes(5)), {{kind.kind}, {}}, seed);
      EXPECT_FALSE(faults.empty()) << seed;
      for (const ExternalFault& fault : faults) EXPECT_EQ(kind_name(fault), kind.name) << seed;
    }
  }
  EXPECT_TRUE(draw_external_faults(rack_for(minutes(5)), {}, 1).empty());
}

TEST(DrawExternal, AnyThirtyOneSeedsHaveEachDefaultEpisode) {
  for (std::uint64_t first = 1; first < 200; ++first) {
    std::set<std::string_view> kinds;
    for (std::uint64_t seed = first; seed < first + 31; ++seed) {
      for (const auto& fault :
           draw_external_faults(rack_for(minutes(5)), default_external_faults(), seed))
        kinds.insert(kind_name(fault));
    }
    for (const char* kind : {"redirect", "maintain", "drain", "take_down", "lose_call", "reboot"})
      EXPECT_TRUE(kinds.contains(kind)) << kind << " from seed " << first;
  }
}

TEST(DrawExternal, FiftySeedsHaveEachKindSeveralTimesButKillNoFramework) {
  std::map<ExternalFault::Kind, int> counts;
  for (std::uint64_t seed = 1; seed <= 50; ++seed) {
    for (const auto& fault :
         draw_external_faults(rack_for(minutes(5)), default_external_faults(), seed)) {
      if (fault.trigger.number <= 3) ++counts[fault.kind];
    }
  }
  EXPECT_EQ(counts.count(ExternalFault::Kind::KillFramework), 0U);
  for (const auto kind : default_external_faults().external) EXPECT_GE(counts[kind], 2);
}

}  // namespace

}  // namespace meseta::harness
