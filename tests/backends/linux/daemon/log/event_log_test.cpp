#include "backends/linux/daemon/log/event_log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "backends/linux/daemon/log/engine_observer.hpp"
#include "backends/linux/daemon/log/log_toggle.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

class EventLogTest : public testing::Test {
 protected:
  EventLogTest() { testing::internal::CaptureStderr(); }
  ~EventLogTest() override { static_cast<void>(testing::internal::GetCapturedStderr()); }

  std::string written() {
    const std::string text = testing::internal::GetCapturedStderr();
    testing::internal::CaptureStderr();
    return text;
  }

  EventLog log_{LogLevel::Info};
};

TEST_F(EventLogTest, WritesAnyValueOnOneLine) {
  log_.write(LogLevel::Info, "framework_subscribed",
             {{"name", "a\nb=\"c\""}, {"id", "1"}, {"user", ""}});
  EXPECT_THAT(written(), testing::MatchesRegex("[0-9T:.-]*Z info framework_subscribed "
                                               "name=\"a.u000ab=..c..\" id=1 user=\"\"\n"));
}

TEST_F(EventLogTest, CutsALongValue) {
  log_.write(LogLevel::Info, "x", {{"why", std::string(1'000'000, 'a')}});
  EXPECT_LT(written().size(), 1'000U);
}

TEST_F(EventLogTest, WritesNothingBelowItsLevel) {
  log_.write(LogLevel::Debug, "x", {});
  EXPECT_EQ(written(), "");
}

TEST_F(EventLogTest, WritesTheStepAtWhichAContainerFailed) {
  const Master master{MasterOptions{}};
  EngineObserver observer(log_, master);
  const std::string container = "c1";
  const ContainerStep done{"fetch", microseconds(7), ""};
  const ContainerStep failed{"fetch", microseconds(7), "no file"};
  observer.container_step({{{1, 2}, Text("t")}, container, done});
  EXPECT_EQ(written(), "");
  observer.container_step({{{1, 2}, Text("t")}, container, failed});
  EXPECT_THAT(written(),
              testing::HasSubstr("warning container_failed framework=0000000000000001-0002 "
                                 "task=t container=c1 step=fetch us=7 why=\"no file\""));
  log_.set_level(LogLevel::Debug);
  observer.container_step({{{1, 2}, Text("t")}, container, done});
  EXPECT_THAT(written(), testing::HasSubstr("debug container_step "));
}

TEST(LogToggle, ChangesTheLevelForALimitedTime) {
  Reactor reactor;
  EventLog log(LogLevel::Info);
  LogToggle toggle(reactor, log);
  EXPECT_EQ(toggle.handle({}).body, "info\n");
  EXPECT_EQ(toggle.handle({.query = "level=debug&duration=20ms"}).status, 200U);
  EXPECT_EQ(toggle.handle({}).body, "debug\n");
  EXPECT_TRUE(eventually(reactor, [&] { return toggle.handle({}).body == "info\n"; }));
  for (const char* const query : {"level=debug", "duration=1secs", "level=x&duration=1secs",
                                  "level=1&duration=366days", "level=1&duration=1"}) {
    EXPECT_EQ(toggle.handle({.query = query}).status, 400U) << query;
  }
  EXPECT_EQ(toggle.handle({.query = "level=3&duration=1hrs"}).status, 200U);
  EXPECT_EQ(toggle.handle({}).body, "debug\n");
  EXPECT_EQ(toggle.handle({.query = "level=0&duration=1hrs"}).status, 200U);
  EXPECT_EQ(toggle.handle({}).body, "info\n");
}

}  // namespace
}  // namespace meseta
