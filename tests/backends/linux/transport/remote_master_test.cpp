#include "backends/linux/transport/remote_master.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "backends/linux/log/event_log.hpp"
#include "backends/linux/net/frame_stream.hpp"
#include "backends/linux/net/http_server.hpp"
#include "backends/linux/net/redirect.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {
namespace {

// If it is the `leader` it accepts agents and disconnects them at once; else it redirects them.
struct FakeMaster {
  FakeMaster(Reactor& reactor, const std::string& leader)
      : server(reactor, [this, &leader](const HttpRequest& request, const auto& exchange) {
          if (leader != address) return exchange->answer(redirect_to_leader(request, leader));
          ++accepted;
          exchange->upgrade([](const std::shared_ptr<FrameStream>& stream) { stream->close(); });
        }) {}

  HttpServer server;
  std::string address = "127.0.0.1:" + std::to_string(*server.listen("127.0.0.1", 0));
  int accepted = 0;
};

class RemoteMasterTest : public testing::Test {
 protected:
  // Whether an agent that has one master's address finds the leader.
  bool dial() {
    recorder_.heard.clear();
    remote_.dial(agent_);
    EXPECT_TRUE(eventually(reactor_, [&] { return !recorder_.all<SessionClosed>().empty(); }));
    return !recorder_.all<SessionOpened>().empty();
  }

  Reactor reactor_;
  contracts::Recorder recorder_;
  NodeId agent_ = reactor_.loop().add(recorder_);
  SessionRouter transport_{reactor_.loop(), reactor_.clock()};
  EventLog log_{LogLevel::Off};
  std::string leader_;
  FakeMaster configured_{reactor_, leader_};
  RemoteMaster remote_{reactor_, transport_, log_, {configured_.address}, {}};
};

TEST_F(RemoteMasterTest, FindsTheLeaderByRedirectsAndThenByItsAddresses) {
  auto other = std::make_unique<FakeMaster>(reactor_, leader_);
  leader_ = other->address;
  EXPECT_TRUE(dial());
  EXPECT_EQ(other->accepted, 1);
  other = nullptr;
  EXPECT_FALSE(dial()) << "the configured master still redirects to the one that has ended";
  leader_ = configured_.address;
  EXPECT_TRUE(dial());
  EXPECT_EQ(configured_.accepted, 1);
}

TEST_F(RemoteMasterTest, GivesUpMastersThatRedirectToEachOther) {
  const FakeMaster other(reactor_, configured_.address);
  leader_ = other.address;
  EXPECT_FALSE(dial());
}

}  // namespace
}  // namespace meseta
