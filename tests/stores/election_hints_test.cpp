#include <gtest/gtest.h>

#include <chrono>
#include <condition_variable>
#include <cstdlib>
#include <mutex>

#include "backends/linux/io/coordination/coordinator.hpp"
#include "backends/linux/io/os/secret.hpp"

namespace meseta {
namespace {

TEST(ElectionHints, AReaderThatDoesNotPollHearsOfEachChange) {
  const char* const url = std::getenv("STORE_URL");
  if (url == nullptr) GTEST_SKIP() << "needs STORE_URL";
  const StoreAccess access{.url = parse_store_url(url + ("/" + new_secret())).value(),
                           .session_timeout = minutes(5)};
  const auto first = Coordinator::create(access).value();
  const auto second = Coordinator::create(access).value();
  ASSERT_TRUE(first->join_election("first", "{}"));

  std::mutex mutex;
  std::condition_variable bell;
  bool rung = false;
  const auto ring = [&] {
    const std::lock_guard lock(mutex);
    rung = true;
    bell.notify_all();
  };
  const auto reader = Coordinator::create(access, ring).value();
  const auto hears_of = [&](std::size_t masters) {
    do {
      std::unique_lock lock(mutex);
      if (!bell.wait_for(lock, std::chrono::minutes(1), [&] { return rung; })) return false;
      rung = false;
    } while (reader->master_infos().value().size() != masters);
    return true;
  };
  ASSERT_EQ(reader->master_infos().value().size(), 1U);
  ASSERT_TRUE(second->join_election("second", "{}"));
  ASSERT_TRUE(hears_of(2));
  first->leave_election();
  EXPECT_TRUE(hears_of(1));
}

}  // namespace
}  // namespace meseta
