#include "backends/linux/daemon/transport/remote_master.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/io/net/frame_stream.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/redirect.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {
namespace {

// If it is the `leader` it accepts agents; else it redirects them.
struct FakeMaster {
  FakeMaster(Reactor& reactor, const std::string& leader)
      : server(reactor, [this, &leader](const HttpRequest& request, const auto& exchange) {
          const bool is_probe = !request.parameter("probe").empty();
          ++(is_probe ? probes : dials);
          if (hangs) return unanswered.push_back(exchange);
          if (leader != address) return exchange->answer(redirect_to_leader(request, leader));
          if (is_probe || refuses) return exchange->answer({.status = is_probe ? 204U : 409U});
          exchange->upgrade(
              [this](const std::shared_ptr<FrameStream>& stream) { agents.push_back(stream); });
        }) {}

  HttpServer server;
  std::string address = "127.0.0.1:" + std::to_string(*server.listen("127.0.0.1", 0));
  bool hangs = false;
  bool refuses = false;
  int probes = 0;
  int dials = 0;
  std::vector<std::shared_ptr<HttpExchange>> unanswered;
  std::vector<std::shared_ptr<FrameStream>> agents;  // It answers none of their pings.
};

class RemoteMasterTest : public testing::Test {
 protected:
  void start(std::vector<std::string> addresses) {
    remote_.emplace(reactor_, transport_, log_, std::move(addresses), Caller());
  }

  // Whether the agent gets a session.
  bool dial() {
    recorder_.heard.clear();
    remote_->dial(agent_);
    EXPECT_TRUE(
        eventually(reactor_, [&] { return heard<SessionOpened>() || heard<SessionClosed>(); }));
    return heard<SessionOpened>();
  }

  template <class T>
  bool heard() {
    return !recorder_.all<T>().empty();
  }
  bool is_told_to_dial() {
    return eventually(reactor_, [&] { return heard<LeaderIs>(); });
  }

  Reactor reactor_;
  contracts::Recorder recorder_;
  NodeId agent_ = reactor_.loop().add(recorder_);
  SessionRouter transport_{reactor_.loop(), reactor_.clock()};
  EventLog log_{LogLevel::Off};
  std::string leader_;
  FakeMaster first_{reactor_, leader_};
  FakeMaster second_{reactor_, leader_};
  std::optional<RemoteMaster> remote_;
};

TEST_F(RemoteMasterTest, FindsTheLeaderByRedirectsAndThenByItsAddresses) {
  start({first_.address});
  leader_ = second_.address;
  EXPECT_TRUE(dial());
  EXPECT_EQ(second_.dials, 1);
  second_.hangs = true;
  leader_ = first_.address;
  ASSERT_TRUE(is_told_to_dial());
  EXPECT_FALSE(heard<SessionClosed>()) << "it has waited for the silence to end the session";
  EXPECT_TRUE(dial());
  EXPECT_EQ(first_.dials, 2);
}

TEST_F(RemoteMasterTest, GivesUpMastersThatRedirectToEachOther) {
  const FakeMaster other(reactor_, first_.address);
  leader_ = other.address;
  start({first_.address});
  EXPECT_FALSE(dial());
}

TEST_F(RemoteMasterTest, KeepsAskingAStandbyWhileTheLeaderIsSilent) {
  first_.hangs = true;
  leader_ = first_.address;
  start({first_.address, second_.address});
  remote_->dial(agent_);
  EXPECT_TRUE(eventually(reactor_, [&] { return second_.probes >= 3; }));
  leader_ = second_.address;
  EXPECT_TRUE(eventually(reactor_, [&] { return heard<SessionOpened>(); }));
  EXPECT_EQ(second_.dials, 1);
}

TEST_F(RemoteMasterTest, ALeaderThatRefusesEndsTheBackoffOnlyOnce) {
  start({first_.address, second_.address});
  EXPECT_FALSE(dial());
  second_.refuses = true;
  leader_ = second_.address;
  ASSERT_TRUE(is_told_to_dial());
  EXPECT_FALSE(dial());
  reactor_.run_for(milliseconds(200));
  EXPECT_FALSE(heard<LeaderIs>());
}

TEST_F(RemoteMasterTest, TheOnlyMasterIsNotProbed) {
  start({first_.address});
  EXPECT_FALSE(dial());
  reactor_.run_for(milliseconds(100));
  EXPECT_EQ(first_.probes, 0);
}

}  // namespace
}  // namespace meseta
