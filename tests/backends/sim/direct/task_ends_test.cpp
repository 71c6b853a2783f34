#include "backends/sim/direct/task_ends.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <set>
#include <utility>
#include <vector>

namespace meseta {
namespace {

// A negative step pops. The others add an end so much later, within a span and far beyond.
RC_GTEST_PROP(TaskEndsProperty, PopsWhatASortedSetPops, ()) {
  const auto steps = *rc::gen::container<std::vector<std::int64_t>>(
      rc::gen::oneOf(rc::gen::just<std::int64_t>(-1), rc::gen::inRange<std::int64_t>(0, 3),
                     rc::gen::resize(100, rc::gen::inRange<std::int64_t>(0, seconds(10).ns)),
                     rc::gen::resize(100, rc::gen::inRange<std::int64_t>(0, days(400).ns))));
  TaskEnds ends;
  std::set<std::pair<Time, std::uint32_t>> sorted;
  Time now{*rc::gen::element<std::int64_t>(0, 1'770'000'000'000'000'000)};
  std::uint32_t slots = 0;
  const auto pop = [&] {
    now = sorted.begin()->first;
    RC_ASSERT(ends.next().ns == now.ns);
    RC_ASSERT(ends.pop() == sorted.begin()->second);
    sorted.erase(sorted.begin());
  };
  for (const std::int64_t step : steps) {
    if (step >= 0) {
      sorted.emplace(now + Duration{step}, slots);
      ends.add(now + Duration{step}, slots++);
    } else if (!sorted.empty()) {
      pop();
    }
  }
  while (!sorted.empty()) pop();
  RC_ASSERT(ends.next().ns == kTimeMax.ns);
}

}  // namespace
}  // namespace meseta
