#include "backends/sim/checkers/range_capacity.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <optional>
#include <vector>

#include "engine/resources/text_form.hpp"

namespace meseta::range_capacity_test {
namespace {

TEST(RangeCapacity, AJobOnAThousandAgentsHasOneRangeAndLeavesNone) {
  RangeCapacity capacity;
  for (int agent = 0; agent < 1024; ++agent) capacity.add({.cpus = 4000, .mem = 8000});
  const JobPieces::Piece piece{.agent = 10, .agents = 1000, .tasks_per_agent = 4};
  const Resources task = *parse_resources("cpus:1;mem:2");

  EXPECT_EQ(capacity.take(piece, task), std::nullopt);
  EXPECT_EQ(capacity.ranges(), 3U);
  capacity.give_back(piece, task);
  EXPECT_EQ(capacity.ranges(), 1U);
}

RC_GTEST_PROP(RangeCapacity, ItFindsTheFirstAgentThatHasTooLittle, ()) {
  constexpr std::uint32_t kAgents = 12;
  const Resources task =
      *parse_resources(*rc::gen::element<const char*>("cpus:1", "mem:1", "disk:1"));
  RangeCapacity capacity;
  std::vector<std::int64_t> free;
  for (std::uint32_t agent = 0; agent < kAgents; ++agent) {
    const std::int64_t milli = free.emplace_back(*rc::gen::element(4, 4, 4, 7)) * 1000;
    capacity.add({.cpus = milli, .mem = milli, .disk = milli});
  }
  std::vector<JobPieces::Piece> running;
  for (int step = 0; step < 30; ++step) {
    const std::uint32_t first = *rc::gen::inRange(0U, kAgents);
    const JobPieces::Piece piece{.agent = first,
                                 .agents = *rc::gen::inRange(1U, kAgents - first + 1),
                                 .tasks_per_agent = *rc::gen::inRange(1U, 4U)};
    std::optional<std::uint32_t> full;
    for (std::uint32_t agent = first; agent < first + piece.agents; ++agent) {
      free[agent] -= piece.tasks_per_agent;
      if (free[agent] < 0 && !full) full = agent;
    }
    RC_ASSERT(capacity.take(piece, task).value_or(kAgents) == full.value_or(kAgents));
    running.push_back(piece);
    if (running.size() < 3) continue;
    const auto ended = running.begin() + *rc::gen::inRange(0, 3);
    capacity.give_back(*ended, task);
    for (std::uint32_t i = 0; i < ended->agents; ++i)
      free[ended->agent + i] += ended->tasks_per_agent;
    running.erase(ended);
  }
}

}  // namespace
}  // namespace meseta::range_capacity_test
