// Tests ClientConnection through its users, with a server that sends exactly the given bytes.
#include <gtest/gtest.h>
#include <netinet/in.h>
#include <sys/socket.h>
#include <sys/time.h>
#include <unistd.h>

#include <future>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/io/net/async_request.hpp"
#include "backends/linux/io/net/frame_stream.hpp"
#include "backends/linux/io/net/http_client.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "tests/backends/linux/closed_port.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

class ClientConnectionTest : public testing::Test {
 protected:
  ClientConnectionTest() {
    sockaddr_in own{.sin_family = AF_INET, .sin_addr = {htonl(INADDR_LOOPBACK)}};
    socklen_t size = sizeof own;
    const timeval wait{.tv_sec = kWaitMax / seconds(1)};
    setsockopt(listener_.get(), SOL_SOCKET, SO_RCVTIMEO, &wait, sizeof wait);
    EXPECT_EQ(::bind(listener_.get(), reinterpret_cast<sockaddr*>(&own), size), 0);
    EXPECT_EQ(::listen(listener_.get(), 4), 0);
    getsockname(listener_.get(), reinterpret_cast<sockaddr*>(&own), &size);
    address_ = "127.0.0.1:" + std::to_string(ntohs(own.sin_port));
  }

  // Answers the next request when it has come up to `end`, and closes the connection.
  void serve(const std::string& answer, const std::string& end = "\r\n\r\n") {
    request_ = std::async(std::launch::async, [this, answer, end] {
      const Descriptor client(accept4(listener_.get(), nullptr, nullptr, SOCK_CLOEXEC));
      std::string request;
      for (char c = 0; !request.ends_with(end) && ::read(client.get(), &c, 1) == 1;) request += c;
      ::send(client.get(), answer.data(), answer.size(), MSG_NOSIGNAL);
      return request;
    });
  }

  // The body, or the error.
  std::string get(std::size_t body_bytes_max, Duration timeout = kWaitMax) {
    std::optional<std::string> outcome;
    async_get(reactor_,
              {address_, "/a?b=c", {.authorization = "Basic eA=="}, body_bytes_max, timeout},
              [&](const ErrorOr<HttpResponse>& answer) {
                if (!answer) kind_ = answer.error().kind;
                outcome = answer ? answer->body : answer.error().message;
              });
    EXPECT_TRUE(eventually(reactor_, [&] { return outcome.has_value(); }));
    return outcome.value_or("");
  }

  // The error, and where the server redirects to.
  using Refused = std::pair<std::string, std::string>;
  Refused upgrade(const std::string& answer) {
    serve(answer);
    std::optional<Refused> outcome;
    dial(reactor_, address_, {}, "/peer",
         [&](const auto& stream, const std::string& redirect, unsigned) {
           outcome = {stream ? "" : stream.error().message, redirect};
         });
    EXPECT_TRUE(eventually(reactor_, [&] { return outcome.has_value(); }));
    return outcome.value_or(Refused());
  }

  Reactor reactor_;
  Descriptor listener_{::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)};
  std::string address_;
  std::future<std::string> request_;
  ErrorKind kind_ = ErrorKind::Other;  // The kind of the latest error of get().
};

TEST_F(ClientConnectionTest, AGetReadsABodyUpToItsLimitHoweverItIsFramed) {
  const std::string body(200'000, 'x');
  for (const std::string& rest :
       {"Content-Length: 200000\r\n\r\n" + body, "\r\n" + body,
        "Transfer-Encoding: chunked\r\n\r\n30d40\r\n" + body + "\r\n0\r\n\r\n"}) {
    serve("HTTP/1.1 200 OK\r\n" + rest);
    EXPECT_TRUE(get(body.size()) == body) << rest.substr(0, 20);
    EXPECT_EQ(request_.get(), "GET /a?b=c HTTP/1.1\r\nHost: " + address_ +
                                  "\r\nAuthorization: Basic eA==\r\nConnection: close\r\n\r\n");
    serve("HTTP/1.1 200 OK\r\n" + rest);
    EXPECT_EQ(get(body.size() - 1).substr(0, 40), "body limit exceeded") << rest.substr(0, 20);
  }
}

TEST_F(ClientConnectionTest, AGetFailsIfTheAnswerIsCutOrEndlessOrLate) {
  serve("HTTP/1.1 200 OK\r\nContent-Length: 5\r\n\r\nhe");
  EXPECT_EQ(get(5), "the server has closed the connection");
  serve("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1;" + std::string(200'000, 'x'));
  EXPECT_EQ(get(5), "buffer overflow");
  EXPECT_EQ(kind_, ErrorKind::Other);
  EXPECT_EQ(get(5, milliseconds(20)), "timed out");
  EXPECT_EQ(kind_, ErrorKind::TimedOut);
}

TEST_F(ClientConnectionTest, AGetTellsThatNoProcessListens) {
  const ClosedPort closed;
  address_ = "127.0.0.1:" + std::to_string(closed.port());
  get(5);
  EXPECT_EQ(kind_, ErrorKind::ConnectionRefused);
}

TEST_F(ClientConnectionTest, AGetKeepsOneCopyOfItsHandler) {
  const auto place = std::make_shared<int>();
  serve("HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok");
  long owners = 0;
  async_get(reactor_, {address_, "/", {}, 2, kWaitMax},
            [&owners, held = place](const Result<HttpResponse>&) { owners = held.use_count(); });
  EXPECT_TRUE(eventually(reactor_, [&] { return place.use_count() == 1; }));
  EXPECT_EQ(owners, 2);
}

TEST_F(ClientConnectionTest, ARefusedUpgradeSaysWhyAndWhereTheLeaderIs) {
  EXPECT_EQ(upgrade("HTTP/1.1 401 Unauthorized\r\nContent-Length: 10\r\n\r\nwrong\nmore"),
            Refused("wrong", ""));
  EXPECT_EQ(upgrade("HTTP/1.1 307 Moved\r\nLocation: //a:1/peer\r\nContent-Length: 0\r\n\r\n"),
            Refused("HTTP/1.1 307 Moved", "a:1"));
  EXPECT_EQ(upgrade("HTTP/1.1 307 Moved\r\nLocation: //u@a:1/\r\n\r\n").second, "");
  EXPECT_EQ(upgrade("").first,
            "the server has closed the connection; if it uses TLS, add --ssl-enabled");
}

TEST_F(ClientConnectionTest, ABodyIsSentWithItsLengthOrInChunks) {
  const HttpClient client = *HttpClient::create(address_);
  const std::string head = "POST /a?b HTTP/1.1\r\nHost: " + address_ + "\r\nX: y\r\n";
  const HttpRequest request{.method = "POST", .path = "/a", .query = "b", .headers = {{"X", "y"}}};
  serve("HTTP/1.1 204 No Content\r\n\r\n");
  EXPECT_EQ(client.ask(request).value_or(HttpResponse()).status, 204U);
  EXPECT_EQ(request_.get(), head + "Content-Length: 0\r\n\r\n");

  std::string part = "abcdefghijklmnopq";
  serve("HTTP/1.1 204 No Content\r\n\r\n", "0\r\n\r\n");
  const auto answer = client.upload(request, [&] { return std::exchange(part, ""); });
  EXPECT_EQ(answer.value_or(HttpResponse()).status, 204U);
  EXPECT_EQ(request_.get(),
            head + "Transfer-Encoding: chunked\r\n\r\n11\r\nabcdefghijklmnopq\r\n0\r\n\r\n");
}

}  // namespace
}  // namespace meseta
