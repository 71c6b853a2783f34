#include "planning/report/cpu_slots.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <utility>
#include <vector>

#include "engine/base/choices.hpp"

namespace meseta::planning {
namespace {

TEST(CpuSlots, WholeCpusStayWholeAndFractionsShareOne) {
  CpuSlots slots(4000);

  EXPECT_EQ(slots.take(300), (CpuSpans{{0, 300}}));
  EXPECT_EQ(slots.take(2000), (CpuSpans{{1000, 3000}}));
  EXPECT_EQ(slots.take(800), (CpuSpans{{3000, 3800}}));
  EXPECT_EQ(slots.take(200), (CpuSpans{{300, 500}}));
  EXPECT_EQ(slots.take(1000), (CpuSpans{{500, 1000}, {3800, 4000}}));
  EXPECT_EQ(slots.take(1), CpuSpans{});
}

TEST(CpuSlots, TasksGetWhatIsFreeAndNeverOverlap) {
  constexpr Site kSize{"test.size"};
  constexpr std::int64_t kAll = 7500;
  CpuSlots slots(kAll);
  std::vector<bool> used(kAll);
  std::vector<CpuSpans> held(6);
  const auto mark = [&](const CpuSpans& spans, bool taken) {
    for (const auto& [begin, end] : spans) {
      EXPECT_EQ(std::count(used.begin() + begin, used.begin() + end, taken), 0);
      std::fill(used.begin() + begin, used.begin() + end, taken);
    }
  };
  for (std::uint64_t step = 0; step < 2000; ++step) {
    CpuSpans& spans = held[Choices(1).below(held.size(), kSize, step, 0)];
    mark(spans, false);
    slots.release(spans);
    const auto wanted = static_cast<std::int64_t>(Choices(1).below(30, kSize, step, 1)) * 100;
    const std::int64_t before = std::count(used.begin(), used.end(), true);
    spans = slots.take(wanted);
    mark(spans, true);
    ASSERT_EQ(std::count(used.begin(), used.end(), true), std::min(kAll, before + wanted)) << step;
  }
}

}  // namespace
}  // namespace meseta::planning
