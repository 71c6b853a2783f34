#include "backends/linux/io/net/http_client.hpp"

#include <gtest/gtest.h>

#include <chrono>
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/net/http_server.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

class HttpClientTest : public testing::Test {
 protected:
  ErrorOr<HttpResponse> ask(const std::string& addresses, Duration timeout,
                            std::size_t bytes_max = HttpClient::kBytesMax) {
    auto asked = std::async(std::launch::async, [=] {
      HttpClient client = *HttpClient::create(addresses, {}, {.answer = timeout});
      client.set_bytes_max(bytes_max);
      return client.ask({.method = "GET", .path = "/"});
    });
    EXPECT_TRUE(eventually(reactor_, [&] {
      return asked.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
    }));
    return asked.get();
  }

  Reactor reactor_;
  std::vector<std::shared_ptr<HttpExchange>> unanswered_;
  HttpServer hung_{reactor_, [this](const HttpRequest&, const auto& exchange) {
                     unanswered_.push_back(exchange);
                   }};
  HttpServer good_{reactor_, [](const HttpRequest&, const auto& exchange) {
                     exchange->answer({.body = "good"});
                   }};
  std::string hung_address_ = "127.0.0.1:" + std::to_string(*hung_.listen("127.0.0.1", 0));
  std::string good_address_ = "127.0.0.1:" + std::to_string(*good_.listen("127.0.0.1", 0));
};

TEST_F(HttpClientTest, AServerThatDoesNotAnswerIsAnError) {
  const auto answer = ask(hung_address_, milliseconds(50));
  ASSERT_FALSE(answer);
  EXPECT_EQ(answer.error().message, hung_address_ + ": timed out");
  EXPECT_EQ(answer.error().kind, ErrorKind::Other);
}

TEST_F(HttpClientTest, AnErrorAfterARedirectHasItsOwnKind) {
  HttpServer standby{
      reactor_, [](const HttpRequest&, const auto& exchange) {
        exchange->answer({.status = 307, .headers = {{"Location", "//no address/"}}});
      }};
  const std::string address = "127.0.0.1:" + std::to_string(*standby.listen("127.0.0.1", 0));

  EXPECT_TRUE(failed_as(ask(address, seconds(20)), ErrorKind::Misdirected));
}

TEST_F(HttpClientTest, AnAnswerAboveTheLimitHasItsOwnKind) {
  HttpServer wordy{reactor_, [](const HttpRequest&, const auto& exchange) {
                     exchange->answer({.body = std::string(std::size_t{4} << 20U, 'x')});
                   }};
  const std::string address = "127.0.0.1:" + std::to_string(*wordy.listen("127.0.0.1", 0));

  EXPECT_TRUE(failed_as(ask(address, seconds(20), 100), ErrorKind::TooLarge));
}

TEST_F(HttpClientTest, TheNextAddressIsTriedAfterATimeout) {
  Duration timeout = milliseconds(50);
  auto answer = ask(hung_address_ + "," + good_address_, timeout);
  // On a busy machine, a short timeout can pass before either server has received the request.
  while ((!answer || unanswered_.empty()) && timeout < seconds(20)) {
    timeout = timeout * 2;
    answer = ask(hung_address_ + "," + good_address_, timeout);
  }
  ASSERT_TRUE(answer) << answer.error().message;
  EXPECT_EQ(answer->body, "good");
  EXPECT_FALSE(unanswered_.empty());
}

}  // namespace
}  // namespace meseta
