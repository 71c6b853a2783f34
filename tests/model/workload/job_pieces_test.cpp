#include "model/workload/job_pieces.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstdint>
#include <map>
#include <set>
#include <vector>

namespace meseta::job_pieces_test {
namespace {

constexpr std::int64_t kCpusOfTask = 500;

using AgentByTask = std::map<std::uint32_t, std::uint32_t>;

AgentByTask agents_of(const std::vector<JobPieces::Piece>& pieces) {
  AgentByTask agents;
  for (const JobPieces::Piece& piece : pieces) {
    RC_ASSERT(piece.tasks() > 0U);
    RC_ASSERT(piece.capacity.cpus == kCpusOfTask * piece.tasks_per_agent);
    for (std::uint32_t i = 0; i < piece.tasks(); ++i) {
      RC_ASSERT(agents.emplace(piece.task + i, piece.agent + i / piece.tasks_per_agent).second);
    }
  }
  return agents;
}

RC_GTEST_PROP(JobPieces, EachTaskIsTakenOnceWithItsAgentAndItsRoom, ()) {
  std::vector<JobQueue::Share> shares;
  AgentByTask left;
  for (std::uint32_t agent = 0; agent < 20;) {
    const std::uint32_t each = *rc::gen::inRange(1U, 5U);
    const std::uint32_t agents = *rc::gen::inRange(1U, 8U);
    shares.push_back(
        {.agent = agent, .tasks = each, .room = {.cpus = kCpusOfTask * each}, .agents = agents});
    for (std::uint32_t i = 0; i < agents * each; ++i) {
      left.emplace(static_cast<std::uint32_t>(left.size()), agent + i / each);
    }
    agent += agents + *rc::gen::inRange(0U, 2U);
  }
  JobPieces pieces(shares);
  while (!left.empty()) {
    const std::set<std::uint32_t> lost{*rc::gen::inRange(0U, 28U), *rc::gen::inRange(0U, 28U)};
    AgentByTask expected = left;
    std::erase_if(expected, [&](const auto& task) { return !lost.contains(task.second); });
    std::erase_if(left, [&](const auto& task) { return lost.contains(task.second); });
    RC_ASSERT(agents_of(pieces.take_on_agents(lost)) == expected);

    const std::uint32_t one = *rc::gen::inRange(0U, 60U);
    const std::vector<JobPieces::Span> spans{{one}, {one + *rc::gen::inRange(1U, 9U)}};
    expected.clear();
    for (const JobPieces::Span& span : spans) expected.insert(left.extract(span.task));
    RC_ASSERT(agents_of(pieces.take_tasks(spans)) == expected);

    const std::uint32_t first = *rc::gen::inRange(1U, 12U);
    expected.clear();
    while (expected.size() < first && !left.empty()) expected.insert(left.extract(left.begin()));
    RC_ASSERT(agents_of(pieces.take_first(first)) == expected);
    RC_ASSERT(agents_of(pieces.all()) == left);
  }
}

}  // namespace
}  // namespace meseta::job_pieces_test
