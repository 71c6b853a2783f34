// Tests of a server whose client sends calls without waiting for their answers.
#include <arpa/inet.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "backends/linux/io/net/http_server.hpp"

namespace meseta::held_answers_test {
namespace {

using testing::ElementsAre;
using testing::EndsWith;
using testing::StartsWith;

const std::string kAccepted =
    "HTTP/1.1 202 Accepted\r\nX-Content-Type-Options: nosniff\r\nContent-Length: 0\r\n\r\n";

std::string call(const std::string& body, const std::string& path = "/calls",
                 const std::string& headers = "") {
  return "POST " + path + " HTTP/1.1\r\n" + headers +
         "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
}

// The body of a call says how it is answered. Each call asks for a turn, as those of frameworks do.
class HeldAnswersTest : public testing::Test {
 protected:
  HeldAnswersTest() {
    reactor_.before_turns([this] {
      if (!batch_.empty()) batches_.push_back(std::exchange(batch_, {}));
    });
  }
  ~HeldAnswersTest() override { close(socket_); }

  void start(HttpServer::Limits limits = {}, HttpServer::Admit admit = {}) {
    server_.emplace(reactor_, std::bind_front(&HeldAnswersTest::handle, this), limits, admit);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(*server_->listen("127.0.0.1", 0));
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    ASSERT_EQ(connect(socket_, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
  }

  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
    batch_ += request.body;
    reactor_.schedule_turn();
    if (request.body == "later") {
      later_ = exchange;
    } else if (request.body == "stream") {
      const auto stream = exchange->stream({});
      stream->write("0123456789");
      stream->close();
    } else if (request.body == "upgrade") {
      exchange->upgrade([](const auto&) {});
    } else {
      exchange->answer(request.body == "bad" ? refused(400, "no") : HttpResponse{.status = 202});
    }
  }

  void say(const std::string& text) {
    ASSERT_EQ(send(socket_, text.data(), text.size(), MSG_NOSIGNAL), ssize_t(text.size()));
  }

  // What the server sends until it has `bytes` or closes the connection.
  std::string hear(std::size_t bytes = SIZE_MAX) {
    const Time deadline = reactor_.clock().now() + seconds(10);
    std::string text;
    for (ssize_t size = -1; size != 0 && text.size() < bytes;) {
      if (reactor_.clock().now() > deadline) return "timeout after: " + text;
      reactor_.run_for(milliseconds(1));
      std::array<char, 65'536> part{};
      size = recv(socket_, part.data(), part.size(), MSG_DONTWAIT);
      if (size > 0) text.append(part.data(), static_cast<std::size_t>(size));
    }
    return text;
  }

  // hear() can return before the turn that would close the last one.
  [[nodiscard]] std::vector<std::string> batches() const {
    std::vector<std::string> all = batches_;
    if (!batch_.empty()) all.push_back(batch_);
    return all;
  }

  Reactor reactor_;
  std::optional<HttpServer> server_;
  int socket_ = socket(AF_INET, SOCK_STREAM, 0);
  std::shared_ptr<HttpExchange> later_;
  std::string batch_;
  std::vector<std::string> batches_;  // The bodies that were handled between two turns.
};

const std::string kLastCall = call("z", "/calls", "Connection: close\r\n");
const std::string kLastAnswer =
    "HTTP/1.1 202 Accepted\r\nConnection: close\r\nX-Content-Type-Options: nosniff\r\n"
    "Content-Length: 0\r\n\r\n";

TEST_F(HeldAnswersTest, CallsThatArriveTogetherAreHandledTogether) {
  start();
  say(call("a") + call("b") + kLastCall);
  EXPECT_EQ(hear(), kAccepted + kAccepted + kLastAnswer);
  EXPECT_THAT(batches(), ElementsAre("abz"));
}

TEST_F(HeldAnswersTest, ABatchHasALimit) {
  start({.held_answers_max = 2});
  say(call("a") + call("b") + call("c") + call("d") + kLastCall);
  EXPECT_THAT(hear(), EndsWith(kLastAnswer));
  EXPECT_THAT(batches(), ElementsAre("ab", "cd", "z"));
}

// It may read what the calls before it have changed.
TEST_F(HeldAnswersTest, ARequestForAnotherPathComesAfterATurn) {
  start();
  say(call("a") + call("b", "/calls2") + kLastCall);
  EXPECT_THAT(hear(), EndsWith(kLastAnswer));
  EXPECT_THAT(batches(), ElementsAre("a", "b", "z"));
}

TEST_F(HeldAnswersTest, ARefusalKeepsItsPlace) {
  start();
  say(call("a") + call("bad") + call("b") + kLastCall);
  const std::string said = hear();
  EXPECT_THAT(said, StartsWith(kAccepted + "HTTP/1.1 400 "));
  EXPECT_THAT(said, EndsWith("no\n" + kAccepted + kLastAnswer));
}

TEST_F(HeldAnswersTest, AMalformedRequestIsRefusedAfterThem) {
  start();
  say(call("a") + call("b", "/calls", "no colon\r\n"));
  EXPECT_THAT(hear(), StartsWith(kAccepted + "HTTP/1.1 400 "));
}

TEST_F(HeldAnswersTest, AStreamBeginsAfterThem) {
  start();
  say(call("a") + call("stream"));
  EXPECT_EQ(hear(), kAccepted +
                        "HTTP/1.1 200 OK\r\nX-Content-Type-Options: nosniff\r\n"
                        "Transfer-Encoding: chunked\r\n\r\na\r\n0123456789\r\n0\r\n\r\n");
}

TEST_F(HeldAnswersTest, AnUpgradeComesAfterThem) {
  start();
  say(call("a") + call("upgrade"));
  EXPECT_THAT(hear(kAccepted.size() + 20), StartsWith(kAccepted + "HTTP/1.1 101 "));
}

TEST_F(HeldAnswersTest, TheyDoNotWaitForASlowHandler) {
  start();
  say(call("a") + call("later") + kLastCall);
  EXPECT_EQ(hear(kAccepted.size()), kAccepted);
  later_->answer({.status = 202});
  EXPECT_THAT(batches(), ElementsAre("alater"));
  EXPECT_EQ(hear(), kAccepted + kLastAnswer);
}

TEST_F(HeldAnswersTest, TheyDoNotWaitForASlowAdmission) {
  std::function<void(HttpServer::Admission)> decide;
  start({}, [&](HttpRequest& head, const auto& decided) {
    if (head.header("Connection").empty()) return decided({});
    decide = decided;
  });
  say(call("a") + kLastCall);
  EXPECT_EQ(hear(kAccepted.size()), kAccepted);
  decide({});
  EXPECT_EQ(hear(), kLastAnswer);
}

TEST_F(HeldAnswersTest, TheyDoNotWaitForTheRestOfARequest) {
  start();
  const std::string next = call("bc");
  for (std::size_t size = 0; size < next.size(); ++size) {
    say(call("a") + next.substr(0, size));
    ASSERT_EQ(hear(kAccepted.size()), kAccepted) << size;
    say(next.substr(size));
    ASSERT_EQ(hear(kAccepted.size()), kAccepted) << size;
  }
}

TEST_F(HeldAnswersTest, TheyComeBeforeTheRequestToContinue) {
  start();
  const std::string next = call("b", "/calls", "Expect: 100-continue\r\n");
  say(call("a") + next.substr(0, next.size() - 1));
  const std::string expected = kAccepted + "HTTP/1.1 100 Continue\r\n\r\n";
  EXPECT_EQ(hear(expected.size()), expected);
}

TEST_F(HeldAnswersTest, AClientThatDoesNotReadThemIsDisconnected) {
  start({.response_timeout = milliseconds(20)});
  std::string calls;
  for (int i = 0; i < 1'000; ++i) calls += call("");
  const Time deadline = reactor_.clock().now() + seconds(60);
  for (std::size_t sent = 0; reactor_.clock().now() < deadline;) {
    const ssize_t size =
        send(socket_, calls.data() + sent, calls.size() - sent, MSG_NOSIGNAL | MSG_DONTWAIT);
    if (size < 0 && errno != EAGAIN) return;
    if (size > 0) sent = (sent + static_cast<std::size_t>(size)) % calls.size();
    reactor_.run_for(milliseconds(1));
  }
  FAIL() << "still connected";
}

}  // namespace
}  // namespace meseta::held_answers_test
