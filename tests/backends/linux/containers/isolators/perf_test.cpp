#include <gmock/gmock.h>
#include <linux/perf_event.h>

#include "backends/linux/containers/isolators/perf_cgroup.hpp"
#include "backends/linux/containers/isolators/perf_events.hpp"

namespace meseta {
namespace {

TEST(PerfEvents, HaveTheNamesOfPerfAndTheNumbersOfTheKernel) {
  constexpr std::uint64_t kStoreMisses =
      PERF_COUNT_HW_CACHE_OP_WRITE << 8U | PERF_COUNT_HW_CACHE_RESULT_MISS << 16U;
  EXPECT_EQ(parse_perf_events(
                "cpu-cycles,cycles, ref-cycles,,cs,emulation-faults,dTLB-store-misses,node-loads")
                .value(),
            (std::vector<PerfEvent>{
                {"cycles", PERF_TYPE_HARDWARE, PERF_COUNT_HW_CPU_CYCLES},
                {"ref_cycles", PERF_TYPE_HARDWARE, PERF_COUNT_HW_REF_CPU_CYCLES},
                {"context_switches", PERF_TYPE_SOFTWARE, PERF_COUNT_SW_CONTEXT_SWITCHES},
                {"emulation_faults", PERF_TYPE_SOFTWARE, PERF_COUNT_SW_EMULATION_FAULTS},
                {"dtlb_store_misses", PERF_TYPE_HW_CACHE, PERF_COUNT_HW_CACHE_DTLB | kStoreMisses},
                {"node_loads", PERF_TYPE_HW_CACHE, PERF_COUNT_HW_CACHE_NODE}}));
  EXPECT_TRUE(parse_perf_events("").value().empty());
}

TEST(PerfEvents, NeedAFieldInTheStatistics) {
  for (const char* const name : {"cycle", "L1-icache-stores", "iTLB-prefetches", "cycles:u"})
    EXPECT_THAT(parse_perf_events(name).error().message, testing::HasSubstr(name));
}

TEST(PerfEvents, AreEstimatedIfTheyRanForAPartOfTheTime) {
  EXPECT_EQ(estimated_count({.count = 10, .enabled_ns = 8, .running_ns = 8}), 10U);
  EXPECT_EQ(estimated_count({.count = 10, .enabled_ns = 8, .running_ns = 2}), 40U);
  EXPECT_EQ(estimated_count({.count = 0, .enabled_ns = 8, .running_ns = 0}), 0U);
}

TEST(PerfCgroup, SamplesFirstTheContainersThatHaveWaitedLongest) {
  const std::map<std::string, Duration> began{
      {"a", seconds(3)}, {"b", seconds(1)}, {"c", seconds(2)}};
  EXPECT_THAT(next_to_sample(began, 2), testing::ElementsAre("b", "c"));
  EXPECT_THAT(next_to_sample(began, 4), testing::SizeIs(3));
}

TEST(PerfCgroup, RefusesASampleThatIsLongerThanTheInterval) {
  EXPECT_THAT(PerfCgroup::make({}, {.events = "cs", .interval = seconds(1)}).error().message,
              testing::HasSubstr("--perf-duration is longer"));
  EXPECT_TRUE(PerfCgroup::make({}, {.interval = seconds(1)}).has_value());
}

TEST(Sampler, KeepsAStateWhileAnyCallerHoldsIt) {
  Sampler<int> sampler(days(1), [](Sampler<int>& own) { static_cast<void>(own.pause(days(1))); });
  auto first = sampler.add("a", 1);
  auto second = sampler.add("a", 2);
  first.reset();
  EXPECT_EQ(sampler.find("a"), 1);
  second.reset();
  EXPECT_EQ(sampler.find("a"), std::nullopt);
}

}  // namespace
}  // namespace meseta
