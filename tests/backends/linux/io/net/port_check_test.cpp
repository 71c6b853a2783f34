#include "backends/linux/io/net/port_check.hpp"

#include <gtest/gtest.h>

#include <memory>
#include <optional>

#include "backends/linux/io/net/http_server.hpp"
#include "tests/backends/linux/closed_port.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

class PortCheckTest : public testing::Test {
 protected:
  // The answer, which must come once.
  std::optional<std::int32_t> ask(const api::Check& check, Duration timeout = seconds(10)) {
    std::optional<std::int32_t> value;
    int answers = 0;
    check_port(reactor_, check, timeout, [&](std::optional<std::int32_t> answer) {
      value = answer;
      ++answers;
      reactor_.stop();
    });
    run_until_stopped(reactor_);
    reactor_.run_for(milliseconds(20));
    EXPECT_EQ(answers, 1);
    return value;
  }

  Reactor reactor_;
  std::shared_ptr<HttpExchange> unanswered_;
  HttpServer server_{reactor_, [this](const HttpRequest& request, const auto& exchange) {
                       unanswered_ = exchange;
                       if (request.path == "/never") return;
                       exchange->answer({.status = request.path == "/well" ? 204U : 503U});
                     }};
  std::uint16_t port_ = *server_.listen("127.0.0.1", 0);
};

TEST_F(PortCheckTest, AnswersTheHttpStatus) {
  EXPECT_EQ(ask({.kind = CheckKind::Http, .port = port_, .path = "/well"}), 204);
  EXPECT_EQ(ask({.kind = CheckKind::Http, .port = port_, .path = "/ill"}), 503);
}

TEST_F(PortCheckTest, GivesUpAfterTheTimeout) {
  const Time asked = reactor_.clock().now();
  EXPECT_EQ(ask({.kind = CheckKind::Http, .port = port_, .path = "/never"}, milliseconds(100)),
            std::nullopt);
  EXPECT_GE(reactor_.clock().now() - asked, milliseconds(100));
}

TEST_F(PortCheckTest, TellsWhetherTheServerAcceptsConnections) {
  const ClosedPort closed;
  EXPECT_EQ(ask({.kind = CheckKind::Tcp, .port = port_}), 1);
  EXPECT_EQ(ask({.kind = CheckKind::Tcp, .port = closed.port()}), 0);
  EXPECT_EQ(ask({.kind = CheckKind::Http, .port = closed.port(), .path = "/"}), std::nullopt);
}

}  // namespace
}  // namespace meseta
