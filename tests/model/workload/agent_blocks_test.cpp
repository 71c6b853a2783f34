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
          {.cpus = 1000, .cards = 1, .card_milli = 400, .models = {Text("T4")}},
          {.cpus = 500, .cards = 2, .card_milli = 250},
          {.mem = 2000}};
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

std::size_t number_of(const AgentBlocks& blocks) {
  std::size_t number = 0;
  blocks.visit_open({}, [&](const AgentBlocks::Block&) { return ++number > 0; });
  return number;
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
  EXPECT_EQ(number_of(blocks), 3U);
  queue.ended(0);
  release(blocks, shares);
  blocks.join();
  EXPECT_EQ(number_of(blocks), 1U);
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
  EXPECT_EQ(number_of(blocks), 2U);
}

// The same jobs in two queues. The one on single agents looks at everything in each call.
class TwoQueues {
 public:
  explicit TwoQueues(JobQueue::Options options)
      : single_(options, needs()), joined_(with(options, blocks_), needs()) {}

  void add_agents() {
    const JobQueue::Agent alike{.free = {.cpus = *rc::gen::element<std::int64_t>(1000, 4000),
                                         .mem = 8000,
                                         .cards = Cards::whole(*rc::gen::element(0U, 2U, 4U))},
                                .model = Text(*rc::gen::element<const char*>("T4", "A10"))};
    for (int count = *rc::gen::element(1, 4, 9, 70); count > 0; --count) {
      blocks_.add(static_cast<std::uint32_t>(agents_.size()), alike.free, alike.model);
      agents_.push_back(alike);
    }
  }

  void submit(std::uint32_t id) {
    const auto wide = static_cast<std::uint32_t>(agents_.size());
    JobQueue::Job job{.id = id,
                      .need = *rc::gen::element(0U, 0U, 0U, 1U, 2U, 3U, 4U, 5U),
                      .tasks = *rc::gen::element(1U, 2U, 5U, 11U, wide / 2 + 1, wide, 2 * wide),
                      .estimate = seconds(*rc::gen::element(1, 5, 6, 30, 60)),
                      .priority = *rc::gen::element(0, 0, 0, 1)};
    if (one_in(30)) job.estimate.reset();
    single_.add(job);
    joined_.add(job);
  }

  void start(Time now) {
    const bool passing = !one_in(8);
    const std::vector<JobQueue::Start> starts = single_.start(agents_, now, passing);
    RC_ASSERT(places_of(joined_.start({}, now, passing)) == places_of(starts));
    for (const JobQueue::Start& start : starts) running_[start.job] = start.shares;
  }

  // A job ends, at once or share by share, is being stopped, or is withdrawn.
  void change_a_job(std::uint32_t id, Time now) {
    if (!single_.waiting().empty() && one_in(6)) {
      const JobQueue::Job first = single_.waiting().front();
      single_.remove(first);
      joined_.remove(first);
    }
    const auto job = running_.lower_bound(id);
    if (job == running_.end()) return;
    std::vector<JobQueue::Share>& shares = job->second;
    if (one_in(6)) {
      single_.stopping(job->first, now);
      joined_.stopping(job->first, now);
      return;
    }
    for (const std::size_t kept = one_in(4) ? shares.size() / 2 : 0; shares.size() > kept;) {
      agents_[shares.back().agent].free.add(shares.back().room);
      blocks_.release(shares.back().agent, 1, shares.back().room);
      shares.pop_back();
    }
    if (!shares.empty()) return;
    single_.ended(job->first);
    joined_.ended(job->first);
    running_.erase(job);
  }

  void lose_room() {
    const std::uint32_t agent = *rc::gen::inRange(0U, static_cast<std::uint32_t>(agents_.size()));
    agents_[agent].free = {};
    blocks_.clear(agent);
  }

  static bool one_in(int times) { return *rc::gen::resize(100, rc::gen::inRange(0, times)) == 1; }

 private:
  static JobQueue::Options with(JobQueue::Options options, AgentBlocks& blocks) {
    options.blocks = &blocks;
    return options;
  }

  AgentBlocks blocks_;
  std::vector<JobQueue::Agent> agents_;
  JobQueue single_;
  JobQueue joined_;
  std::map<std::uint32_t, std::vector<JobQueue::Share>> running_;
};

RC_GTEST_PROP(AgentBlocks, JobsStartWhenAndWhereTheyWouldOnSingleAgents, ()) {
  TwoQueues both({.backfill = *rc::gen::element(true, true, true, false),
                  .fullest_first = *rc::gen::element(false, true),
                  .slack = seconds(*rc::gen::element(0, 1))});
  for (int groups = *rc::gen::inRange(1, 4); groups > 0; --groups) both.add_agents();
  for (std::uint32_t id = 0; id < 150; ++id) {
    const Time now = Time{} + seconds(id / 2);
    both.submit(id);
    both.start(now);
    both.change_a_job(*rc::gen::resize(100, rc::gen::inRange(0U, id + 1)), now);
    if (TwoQueues::one_in(20)) both.lose_room();
    if (TwoQueues::one_in(100)) both.add_agents();
    if (TwoQueues::one_in(2)) both.start(now);
  }
}

TEST(AgentBlocks, ACountFollowsChangesOrBeginsAgain) {
  AgentBlocks blocks;
  const Need need{.cpus = 1000};
  JobQueue::Count often;
  JobQueue::Count seldom;
  for (std::uint32_t agent = 0; agent < 100; ++agent) blocks.add(agent, {.cpus = 1000}, {});
  for (std::uint32_t round = 0; round < 1000; ++round) {
    blocks.release(round % 99, 2, {.cpus = 1000});
    blocks.count(need, often);
    ASSERT_EQ(often.copies, 102 + 2 * round);
    if (round % 300 != 0) continue;
    blocks.count(need, seldom);
    ASSERT_EQ(seldom.copies, often.copies);
  }
}

}  // namespace
}  // namespace meseta::agent_blocks_test
