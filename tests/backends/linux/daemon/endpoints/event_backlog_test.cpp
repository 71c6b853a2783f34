#include "backends/linux/daemon/endpoints/event_backlog.hpp"

#include <gtest/gtest.h>

#include <numeric>
#include <vector>

namespace meseta {
namespace {

class EventBacklogTest : public testing::Test {
 protected:
  void add_events(std::uint32_t count, std::size_t most) {
    for (std::uint32_t i = 0; i < count; ++i)
      backlog_->add(reactor_.loop().dispatcher().bodies().make(Alarm{.kind = i}), most);
  }
  // Until the steps that wait now have run.
  void run_waiting_steps() {
    reactor_.between_turns([this] { reactor_.stop(); });
    reactor_.run();
  }
  static std::vector<std::uint32_t> first(std::size_t count) {
    std::vector<std::uint32_t> numbers(count);
    std::iota(numbers.begin(), numbers.end(), 0U);
    return numbers;
  }

  Reactor reactor_;
  std::vector<std::uint32_t> written_;
  std::shared_ptr<EventBacklog> backlog_ = std::make_shared<EventBacklog>(
      reactor_, [this](const Body& event) { written_.push_back(event.as<Alarm>().kind); });
};

TEST_F(EventBacklogTest, WritesInOrderAndLetsOtherWorkRunBetweenItsParts) {
  add_events(100, 100);
  EXPECT_TRUE(written_.empty());
  run_waiting_steps();
  EXPECT_EQ(written_, first(64));
  run_waiting_steps();
  EXPECT_EQ(written_, first(100));
  EXPECT_TRUE(backlog_->empty());
}

TEST_F(EventBacklogTest, WritesTheOldestAtOnceIfTooManyWait) {
  add_events(10, 7);
  EXPECT_EQ(written_, first(3));
  backlog_->write_all();
  EXPECT_EQ(written_, first(10));
}

TEST_F(EventBacklogTest, WritesNothingAfterItsEnd) {
  add_events(10, 10);
  backlog_.reset();
  run_waiting_steps();
  EXPECT_TRUE(written_.empty());
}

}  // namespace
}  // namespace meseta
