#include "backends/linux/daemon/process/whitelist_watch.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <atomic>
#include <mutex>

#include "engine/base/try.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta::whitelist_watch_test {
namespace {

using Names = std::vector<Text>;

class WhitelistWatchTest : public testing::Test {
 protected:
  void set(Result<std::string> hostname) {
    const std::scoped_lock lock(mutex_);
    whitelist_ = std::move(hostname);
  }
  // What is reported during several reads. The first may have begun before a change.
  std::vector<Names> received() {
    reported_.clear();
    const int before = reads_;
    EXPECT_TRUE(eventually(reactor_, [&] { return reads_ >= before + 4; }));
    return reported_;
  }

  std::mutex mutex_;
  std::atomic<int> reads_ = 0;
  Result<std::string> whitelist_ = "a";
  Reactor reactor_;
  std::vector<Names> reported_;
  EventLog log_{LogLevel::Off};
  WhitelistWatch watch_{reactor_,
                        log_,
                        [this](const Names& hostnames) { reported_.push_back(hostnames); },
                        {.read = [this]() -> Result<Names> {
                           const std::scoped_lock lock(mutex_);
                           ++reads_;
                           TRY(whitelist_);
                           return Names{Text(*whitelist_)};
                         },
                         .known = {Text("a")},
                         .interval = milliseconds(5)}};
};

TEST_F(WhitelistWatchTest, ReportsOnlyChanges) {
  EXPECT_THAT(received(), testing::IsEmpty());
  set("b");
  EXPECT_THAT(received(), testing::ElementsAre(Names{Text("b")}));
  set(refuse("cannot read"));
  EXPECT_THAT(received(), testing::IsEmpty());
  set("a");
  EXPECT_THAT(received(), testing::ElementsAre(Names{Text("a")}));
}

}  // namespace
}  // namespace meseta::whitelist_watch_test
