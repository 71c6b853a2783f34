#include "model/workload/agent_blocks.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <cstddef>
#include <cstdint>
#include <map>
#include <tuple>
#include <vector>

namespace meseta::agent_blocks_test {
namespace {

std::vector<Need> needs() {
  return {{.cpus = 1000, .mem = 1000},
          {.cpus = 1000, .mem = 3000},
          {.cpus = 3000},
          {.cpus = 1000, .cards = 1, .card_milli = 400, .models = {Text("T4")}}};
}

// The job, the agent and the number of tasks there.
using Places = std::vector<std::tuple<std::uint32_t, std::uint32_t, std::uint32_t>>;

Places places_of(const std::vector<JobQueue::Start>& starts) {
  Places places;
  for (const JobQueue::Start& start : starts) {
    for (const JobQueue::Share& share : start.shares) {
      for (std::uint32_t i = 0; i < share.agents; ++i) {
        places.emplace_back(start.job, share.agent + i, share.tasks);
      }
    }
  }
  return places;
}

void release(AgentBlocks& blocks, const std::vector<JobQueue::Share>& shares) {
  for (const JobQueue::Share& share : shares) blocks.release(share.agent, share.agents, share.room);
}

TEST(AgentBlocks, AJobOnAThousandAgentsHasTwoSharesAndLeavesOneBlock) {
  AgentBlocks blocks;
  for (std::uint32_t agent = 0; agent < 1024; ++agent) {
    blocks.add(agent, {.cpus = 4000, .mem = 8000}, {});
  }
  JobQueue queue({.blocks = &blocks}, needs());
  queue.add({.tasks = 3999, .estimate = seconds(1)});

  const std::vector<JobQueue::Share> shares = queue.start({}, Time{}, true).at(0).shares;
  EXPECT_EQ(shares.size(), 2U);
  EXPECT_EQ(blocks.all().size(), 3U);
  queue.ended(0);
  release(blocks, shares);
  blocks.join();
  EXPECT_EQ(blocks.all().size(), 1U);
}

TEST(AgentBlocks, TheFullAgentsOfTwoJobsStayApart) {
  AgentBlocks blocks;
  for (std::uint32_t agent = 0; agent < 8; ++agent)
    blocks.add(agent, {.cpus = 1000, .mem = 1000}, {});
  JobQueue queue({.blocks = &blocks}, needs());
  queue.add({.id = 0, .tasks = 3, .estimate = seconds(1)});
  queue.add({.id = 1, .tasks = 5, .estimate = seconds(9)});

  EXPECT_EQ(queue.start({}, Time{}, true).size(), 2U);
  blocks.join();
  EXPECT_EQ(blocks.all().size(), 2U);
}

RC_GTEST_PROP(AgentBlocks, JobsStartWhenAndWhereTheyWouldOnSingleAgents, ()) {
  AgentBlocks blocks;
  std::vector<JobQueue::Agent> agents;
  for (int groups = *rc::gen::inRange(1, 4); groups > 0; --groups) {
    const JobQueue::Agent alike{.free = {.cpus = *rc::gen::element<std::int64_t>(1000, 4000),
                                         .mem = 8000,
                                         .cards = Cards::whole(*rc::gen::element(0U, 2U))},
                                .model = Text(*rc::gen::element<const char*>("T4", "A10"))};
    for (int count = *rc::gen::element(1, 4, 9); count > 0; --count) {
      blocks.add(static_cast<std::uint32_t>(agents.size()), alike.free, alike.model);
      agents.push_back(alike);
    }
  }
  JobQueue::Options options{.backfill = *rc::gen::element(true, true, false),
                            .fullest_first = *rc::gen::element(false, true)};
  JobQueue single(options, needs());
  options.blocks = &blocks;
  JobQueue joined(options, needs());

  std::map<std::uint32_t, std::vector<JobQueue::Share>> running;
  for (std::uint32_t id = 0; id < 40; ++id) {
    const JobQueue::Job job{.id = id,
                            .need = *rc::gen::element(0U, 0U, 1U, 2U, 3U),
                            .tasks = *rc::gen::element(1U, 2U, 5U, 11U, 20U),
                            .estimate = seconds(*rc::gen::element(1, 5, 30))};
    single.add(job);
    joined.add(job);
    const Time now = Time{} + seconds(id);
    const std::vector<JobQueue::Start> starts = single.start(agents, now, true);
    RC_ASSERT(places_of(joined.start({}, now, true)) == places_of(starts));
    for (const JobQueue::Start& start : starts) running[start.job] = start.shares;

    const auto ended = running.lower_bound(*rc::gen::inRange(0U, id + 1));
    if (ended == running.end()) continue;
    for (const JobQueue::Share& share : ended->second) agents[share.agent].free.add(share.room);
    single.ended(ended->first);
    joined.ended(ended->first);
    release(blocks, ended->second);
    running.erase(ended);
  }
}

}  // namespace
}  // namespace meseta::agent_blocks_test
