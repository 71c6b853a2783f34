#include "backends/linux/daemon/transport/agent_endpoint.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <string>

#include "backends/linux/daemon/transport/peer_session.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "tests/backends/linux/waiting.hpp"
#include "tests/builders/agent.hpp"
#include "tests/builders/stage.hpp"
#include "tests/contracts/recorder.hpp"

namespace meseta {
namespace {

// The endpoint belongs to a recorder, and the master gets only the messages of the test.
class AgentEndpointTest : public testing::Test {
 protected:
  AgentEndpointTest() {
    stage_.enter(master_);
    stage_.report(Elected{Epoch{1}, {}});
  }
  // Closed sessions are freed.
  ~AgentEndpointTest() override { reactor_.run_for(milliseconds(100)); }

  // A process that has a session until the stream is closed.
  std::shared_ptr<FrameStream> connect(const std::string& process) {
    std::shared_ptr<FrameStream> stream;
    dial(reactor_, address_, {}, "/peer?process=" + process + "&version=" + peer_version(),
         [&](const Result<std::shared_ptr<FrameStream>>& dialed, const std::string&, unsigned) {
           EXPECT_TRUE(dialed) << dialed.error().message;
           stream = dialed.value_or(nullptr);
           reactor_.stop();
         });
    run_until_stopped(reactor_);
    return stream;
  }
  // The node of the latest new process.
  [[nodiscard]] NodeId newest() { return {static_cast<std::uint32_t>(nodes().nodes() - 1)}; }
  [[nodiscard]] Dispatcher& nodes() { return reactor_.loop().dispatcher(); }

  Reactor reactor_;
  contracts::Recorder recorder_;
  SessionRouter transport_{reactor_.loop(), reactor_.clock()};
  Stage stage_;
  Master master_{MasterOptions()};
  EventLog log_{LogLevel::Off};
  AgentEndpoint endpoint_{reactor_, transport_, log_, master_, reactor_.loop().add(recorder_)};
  HttpServer server_{reactor_, [this](const HttpRequest& request, const auto& exchange) {
                       endpoint_.handle(request, exchange);
                     }};
  std::string address_ = "127.0.0.1:" + std::to_string(*server_.listen("127.0.0.1", 0));
};

TEST_F(AgentEndpointTest, ForgetsOnlyProcessesThatAreNoAgents) {
  const auto stays = connect("stays");
  const NodeId there = newest();
  const auto left = connect("not-told-its-id-yet");
  const NodeId admitted = newest();
  stage_.say(SessionId{1}, greeting(), admitted);
  left->close();

  const std::size_t before = nodes().nodes();
  for (std::size_t i = 0; i < 4 * AgentEndpoint::kKnownProcessesMin; ++i)
    connect(std::to_string(i))->close();
  std::size_t others = 0;
  for (std::size_t i = before; i < nodes().nodes(); ++i) {
    if (nodes().alive({static_cast<std::uint32_t>(i)})) ++others;
  }
  EXPECT_LT(others, 2 * AgentEndpoint::kKnownProcessesMin);
  EXPECT_TRUE(nodes().alive(there));
  EXPECT_TRUE(nodes().alive(admitted));
  stays->close();
}

}  // namespace
}  // namespace meseta
