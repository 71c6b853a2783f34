#include "model/workload/job_queue.hpp"

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <map>
#include <optional>
#include <vector>

namespace meseta::job_queue_test {
namespace {

using Ids = std::vector<std::uint32_t>;

// Indices of the needs.
constexpr std::uint32_t kCpu = 0;
constexpr std::uint32_t kMuchMem = 1;
constexpr std::uint32_t kCard = 2;
constexpr std::uint32_t kPartOfCard = 3;
constexpr std::uint32_t kT4 = 4;

class Machine {
 public:
  // Each agent has 4 CPUs, 8 GB and two cards. The last has T4 cards.
  explicit Machine(std::uint32_t agents, JobQueue::Options options = {})
      : queue(options, {{.cpus = 1000, .mem = 1000},
                        {.cpus = 1000, .mem = 6000},
                        {.cpus = 1000, .cards = 1, .card_milli = 1000},
                        {.cpus = 1000, .cards = 1, .card_milli = 600},
                        {.cpus = 1000, .cards = 1, .card_milli = 1000, .models = {Text("T4")}}}),
        agents_(agents, {.free = {.cpus = 4000, .mem = 8000, .cards = Cards::whole(2)}}) {
    agents_.back().model = Text("T4");
  }

  // Jobs are numbered from 0.
  void submit(std::uint32_t tasks, std::int64_t estimate_s, std::uint32_t need = kCpu) {
    queue.add({.id = jobs_++, .need = need, .tasks = tasks, .estimate = seconds(estimate_s)});
  }
  Ids start(std::int64_t now_s, bool passing = true) {
    Ids ids;
    for (JobQueue::Start& start : queue.start(agents_, Time{} + seconds(now_s), passing)) {
      ids.push_back(start.job);
      shares[start.job] = std::move(start.shares);
    }
    return ids;
  }
  void end(std::uint32_t job) {
    for (const JobQueue::Share& share : shares.at(job)) agents_[share.agent].free.add(share.room);
    queue.ended(job);
  }

  JobQueue queue;
  std::map<std::uint32_t, std::vector<JobQueue::Share>> shares;

 private:
  std::vector<JobQueue::Agent> agents_;
  std::uint32_t jobs_ = 0;
};

TEST(JobQueue, AJobGetsRoomForAllItsTasksOrForNone) {
  Machine machine(2);
  machine.submit(5, 100);
  machine.submit(4, 100);
  EXPECT_EQ(machine.start(0), Ids{0});
  ASSERT_EQ(machine.shares[0].size(), 2);
  EXPECT_EQ(machine.shares[0][0].tasks, 4);
  EXPECT_EQ(machine.shares[0][1].tasks, 1);
  machine.end(0);
  EXPECT_EQ(machine.start(100), Ids{1});
}

TEST(JobQueue, AJobPassesIfItEndsByTheReservationOrLeavesRoom) {
  Machine machine(3);
  machine.submit(6, 100);
  machine.submit(10, 100);  // Leaves two CPUs.
  machine.submit(3, 101);
  machine.submit(3, 100);
  machine.submit(2, 1000);
  machine.submit(1, 1000);  // The two are taken.
  machine.submit(1, 50);
  EXPECT_EQ(machine.start(0), (Ids{0, 3, 4, 6}));
}

TEST(JobQueue, EndsWithinTheSlackAreSimultaneous) {
  Machine machine(2, {.slack = seconds(1)});
  machine.submit(3, 100);
  machine.submit(2, 101);
  machine.submit(6, 100);  // Fits at 100 s, and leaves two CPUs with the job that ends at 101 s.
  machine.submit(3, 102);
  machine.submit(2, 500);
  machine.submit(1, 101);
  EXPECT_EQ(machine.start(0), (Ids{0, 1, 4, 5}));
}

TEST(JobQueue, NoJobPassesWithoutBackfillingOrPermission) {
  for (const bool backfill : {false, true}) {
    Machine machine(1, {.backfill = backfill});
    machine.submit(2, 100);
    machine.submit(4, 100);
    machine.submit(1, 1);
    EXPECT_EQ(machine.start(0, !backfill), Ids{0});
  }
}

TEST(JobQueue, AnOverdueOrStoppingJobIsExpectedToEndAtOnce) {
  Machine machine(1);
  machine.submit(2, 100);
  machine.submit(4, 100);
  EXPECT_EQ(machine.start(0), Ids{0});
  machine.submit(1, 1);
  EXPECT_EQ(machine.start(200), Ids{});
  machine.queue.stopping(0, Time{} + seconds(10));
  EXPECT_EQ(machine.start(10), Ids{});
}

TEST(JobQueue, AJobOutOfReachLeavesTheReservationToTheNext) {
  Machine machine(2);
  machine.queue.add({.id = 99, .tasks = 1, .estimate = std::nullopt, .rank = -1});
  machine.submit(4, 100);
  machine.submit(8, 100);  // Job 99 never ends.
  machine.submit(7, 100);
  machine.submit(1, 500);
  machine.submit(1, 50);
  EXPECT_EQ(machine.start(0), (Ids{99, 0, 4}));
}

TEST(JobQueue, AReservationCoversMemoryOnEachAgent) {
  Machine machine(1);
  machine.submit(1, 100, kMuchMem);
  machine.submit(1, 100, kMuchMem);
  machine.submit(2, 500);
  EXPECT_EQ(machine.start(0), (Ids{0, 2}));

  Machine other(2);
  other.submit(4, 100);
  other.submit(2, 100, kMuchMem);
  other.submit(3, 500);  // It would leave a CPU on the second agent, but only 5 GB.
  other.submit(2, 500);
  EXPECT_EQ(other.start(0), (Ids{0, 3}));
}

TEST(JobQueue, PartsOfCardsDoNotAddUp) {
  Machine machine(1);
  machine.submit(3, 100, kPartOfCard);
  machine.submit(2, 100, kPartOfCard);
  EXPECT_EQ(machine.start(0), Ids{1});
  const std::vector<Cards>& cards = machine.shares[1][0].cards;
  ASSERT_EQ(cards.size(), 2);
  EXPECT_EQ(cards[0].get(0), 600);
  EXPECT_EQ(cards[1].get(1), 600);
}

TEST(JobQueue, AReservationCoversCardsOfTheRightModel) {
  Machine machine(2);
  machine.submit(1, 100, kT4);
  machine.submit(2, 100, kT4);
  machine.submit(3, 500, kCard);
  machine.submit(2, 500, kCard);
  EXPECT_EQ(machine.start(0), (Ids{0, 3}));
  EXPECT_EQ(machine.shares[0][0].agent, 1);
}

TEST(JobQueue, TheFullestAgentCanComeFirst) {
  for (const bool fullest_first : {false, true}) {
    Machine machine(2, {.fullest_first = fullest_first});
    machine.submit(1, 100, kT4);
    machine.submit(1, 100, kCard);
    EXPECT_EQ(machine.start(0), (Ids{0, 1}));
    EXPECT_EQ(machine.shares[1][0].agent, fullest_first ? 1 : 0);
  }
}

TEST(JobQueue, ARemovedJobLosesItsReservation) {
  Machine machine(1);
  machine.submit(2, 100);
  machine.submit(4, 100);
  machine.submit(2, 500);
  EXPECT_EQ(machine.start(0), Ids{0});
  machine.queue.remove({.id = 1});
  EXPECT_EQ(machine.start(1), Ids{2});
}

// Nanoseconds that are far below the slack make all jobs unlike, so that each is looked at.
RC_GTEST_PROP(JobQueue, AlikeJobsStartAsIfEachWereLookedAt, ()) {
  const JobQueue::Options options{.backfill = *rc::gen::inRange(0, 4) > 0,
                                  .fullest_first = *rc::gen::arbitrary<bool>(),
                                  .slack = milliseconds(100)};
  const auto below = [](std::uint32_t end) {
    return *rc::gen::resize(100, rc::gen::inRange(0U, end));
  };
  Machine alike(4, options);
  Machine unlike(4, options);
  Ids running;
  std::uint32_t id = 0;
  for (std::int64_t now = 0; now < 200; now += 10) {
    for (std::uint32_t left = below(8); left > 0; --left, ++id) {
      const Duration estimate = seconds(20 + 100 * below(2));
      JobQueue::Job job{.id = id, .need = below(2), .tasks = 1U << below(4), .estimate = estimate};
      alike.queue.add(job);
      job.estimate = estimate + nanoseconds(id);
      unlike.queue.add(job);
    }
    const Ids started = alike.start(now);
    RC_ASSERT(started == unlike.start(now));
    running.insert(running.end(), started.begin(), started.end());
    std::erase_if(running, [&](std::uint32_t job) {
      if (below(3) > 0) return false;
      alike.end(job);
      unlike.end(job);
      return true;
    });
  }
  RC_ASSERT(alike.queue.waiting().size() == unlike.queue.queued().size());
}

}  // namespace
}  // namespace meseta::job_queue_test
