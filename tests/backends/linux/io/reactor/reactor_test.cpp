#include "backends/linux/io/reactor/reactor.hpp"

#include <gtest/gtest.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <csignal>
#include <future>
#include <vector>

#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

TEST(Reactor, StepsComeAfterTurnsButDoNotStarve) {
  Reactor reactor;
  int turns = 0;
  int turns_before_the_step = 0;
  reactor.after_turns([&] {
    ++turns;
    reactor.schedule_turn();
  });
  reactor.between_turns([&] {
    turns_before_the_step = turns;
    reactor.stop();
  });
  reactor.run_for(seconds(30));
  EXPECT_GT(turns_before_the_step, 0);
}

TEST(Reactor, EventsOfAnotherDescriptorDoNotEndAProcess) {
  Reactor reactor;
  std::array<int, 2> pipe{};
  ASSERT_EQ(::pipe(pipe.data()), 0);
  const int copy = dup(pipe[0]);  // As in a child process before exec().
  int called = 0;
  reactor.read_once(pipe[0], [&](std::string_view) { ++called; });
  ASSERT_EQ(write(pipe[1], "1", 1), 1);
  ASSERT_TRUE(eventually(reactor, [&] { return called == 1; }));

  const pid_t process = fork();
  if (process == 0) {
    pause();
    _exit(0);
  }
  int exited = 0;
  reactor.when_exited(process, [&] { ++exited; });
  reactor.run_for(milliseconds(20));
  ASSERT_EQ(write(pipe[1], "2", 1), 1);
  reactor.run_for(milliseconds(20));
  EXPECT_EQ(exited, 0);

  kill(process, SIGKILL);
  EXPECT_TRUE(eventually(reactor, [&] { return exited > 0; }));
  reactor.run_for(milliseconds(20));
  EXPECT_EQ(exited, 1);
  waitpid(process, nullptr, 0);
  close(pipe[1]);
  close(copy);
}

TEST(Reactor, OtherQueuesDoNotWaitForDiskUsage) {
  std::promise<void> end;
  const std::shared_future<void> ended = end.get_future().share();
  Reactor reactor;
  for (int i = 0; i < 100; ++i) {
    reactor.run_in_background(
        Reactor::BackgroundQueue::DiskUsage, [ended] { ended.wait(); }, [] {});
  }
  bool done = false;
  reactor.run_in_background(
      Reactor::BackgroundQueue::General, [] {}, [&] { done = true; });
  for (int i = 0; i < 1'000 && !done; ++i) reactor.run_for(milliseconds(10));
  EXPECT_TRUE(done);
  end.set_value();
}

TEST(Reactor, AnOrderedQueueKeepsItsOrder) {
  constexpr int kJobs = 1000;
  Reactor reactor;
  std::vector<int> done;
  int called = 0;
  for (int i = 0; i < kJobs; ++i) {
    reactor.run_in_background(
        Reactor::BackgroundQueue::Ordered, [&done, i] { done.push_back(i); },
        [&called] { ++called; });
  }
  for (int i = 0; i < 1000 && called < kJobs; ++i) reactor.run_for(milliseconds(10));
  EXPECT_EQ(called, kJobs);
  EXPECT_EQ(done.size(), kJobs);
  EXPECT_TRUE(std::is_sorted(done.begin(), done.end()));
}

}  // namespace
}  // namespace meseta
