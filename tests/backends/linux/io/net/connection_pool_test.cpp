#include "backends/linux/io/net/connection_pool.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <memory>
#include <string>
#include <vector>

namespace meseta {
namespace {

class ConnectionPoolTest : public testing::Test {
 protected:
  struct Connection {
    Connection(ConnectionPoolTest& test, char name)
        : place(*test.pool_, [&test, name] { test.closed_ += name; }),
          counted(ConnectionPool::count(test.pool_)) {
      place.set_idle();
    }
    ConnectionPool::IdleEntry place;
    std::shared_ptr<void> counted;
  };

  std::shared_ptr<ConnectionPool> pool_ = std::make_shared<ConnectionPool>(2);
  std::string closed_;
};

TEST_F(ConnectionPoolTest, ClosesTheLongestIdleOneAboveTheLimit) {
  Connection a(*this, 'a');
  Connection b(*this, 'b');
  EXPECT_EQ(closed_, "");
  a.place.set_busy();
  a.place.set_idle();  // So b is idle for longer.
  const Connection c(*this, 'c');
  EXPECT_EQ(closed_, "b");
}

TEST_F(ConnectionPoolTest, ClosesUsefulOnesLastAndBusyOnesNever) {
  Connection busy(*this, 'b');
  busy.place.set_busy();
  auto useful = std::make_unique<Connection>(*this, 'u');
  useful->place.set_busy();
  useful->place.set_useful();
  useful->place.set_idle();
  {
    const Connection other(*this, 'o');
    EXPECT_EQ(closed_, "o");
  }
  Connection second(*this, 's');
  second.place.set_busy();
  useful->place.set_busy();
  useful->place.set_idle();
  EXPECT_EQ(closed_, "osu");
}

TEST_F(ConnectionPoolTest, HasSparePlacesBesidesLastingConnections) {
  std::vector<std::shared_ptr<void>> lasting;
  while (pool_->has_room_for_session(0, false)) {
    lasting.push_back(ConnectionPool::count(pool_));
    lasting.push_back(ConnectionPool::count_long_lived(pool_));
  }
  EXPECT_EQ(pool_->connections(), 2U);
  const Connection a(*this, 'a');
  const Connection b(*this, 'b');
  EXPECT_EQ(closed_, "");
  const Connection c(*this, 'c');
  EXPECT_EQ(closed_, "a");
  lasting.pop_back();
  EXPECT_TRUE(pool_->has_room_for_session(0, false));
}

TEST(ConnectionPool, ObserversHavePlacesOfTheirOwnAndThoseThatSessionsLeave) {
  const auto pool = std::make_shared<ConnectionPool>(8);  // With 4 spare places.
  std::vector<std::shared_ptr<void>> lasting;
  while (pool->has_room_for_observer(0)) lasting.push_back(ConnectionPool::count_long_lived(pool));
  EXPECT_EQ(lasting.size(), 12U);
  EXPECT_FALSE(pool->has_room_for_session(12, false));
  EXPECT_TRUE(pool->has_room_for_session(4, true));
  lasting.pop_back();
  EXPECT_FALSE(pool->has_room_for_observer(1));
  EXPECT_TRUE(pool->has_room_for_session(4, false));
  EXPECT_FALSE(pool->has_room_for_session(3, false));
}

TEST(ByteBudget, IsSharedAndGivenBack) {
  ByteBudget budget(10);
  ByteBudget other(1);
  ByteBudget::Share first;
  {
    ByteBudget::Share second;
    EXPECT_TRUE(first.set(budget, 6));
    EXPECT_TRUE(second.set(budget, 4));
    EXPECT_FALSE(second.set(budget, 5));
    EXPECT_TRUE(first.set(budget, 5));
    EXPECT_TRUE(second.set(budget, 5));
  }
  EXPECT_TRUE(first.set(budget, 10));
  EXPECT_FALSE(first.set(other, 2));
  EXPECT_TRUE(ByteBudget::Share().set(budget, 10));
}

}  // namespace
}  // namespace meseta
