// Tests of answers that are made while the client reads them, and of a server at a socket file.
#include "backends/linux/io/net/http_server.hpp"

#include <arpa/inet.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <unistd.h>
#include <zlib.h>

#include <array>
#include <chrono>
#include <filesystem>
#include <future>
#include <memory>
#include <string>
#include <vector>

#include "backends/linux/io/net/http_client.hpp"
#include "tests/backends/linux/temp_folder.hpp"
#include "tests/backends/linux/waiting.hpp"

namespace meseta {
namespace {

using testing::EndsWith;
using testing::HasSubstr;
using testing::Not;
using testing::StartsWith;

class HttpTest : public testing::Test {
 protected:
  HttpTest() : port_(*server_.listen("127.0.0.1", 0)) {}

  // An answer with these parts. If it is `broken`, it fails after the last one.
  void answer(const std::vector<std::string>& parts, bool broken = false) {
    make_ = [=, next = std::size_t{0}](std::string& text) mutable {
      if (next == parts.size()) return HttpPart::Broken;
      text += parts[next++];
      return next == parts.size() && !broken ? HttpPart::Last : HttpPart::More;
    };
  }

  [[nodiscard]] int connected() const {
    const int socket = ::socket(AF_INET, SOCK_STREAM, 0);
    sockaddr_in address{};
    address.sin_family = AF_INET;
    address.sin_port = htons(port_);
    address.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    EXPECT_EQ(connect(socket, reinterpret_cast<sockaddr*>(&address), sizeof address), 0);
    return socket;
  }
  // All that the server sends until it closes the connection.
  std::string talk(const std::string& request) {
    const int socket = connected();
    auto said = std::async(std::launch::async, [&] {
      EXPECT_EQ(send(socket, request.data(), request.size(), 0), ssize_t(request.size()));
      std::string text;
      std::array<char, 4'096> part{};
      for (ssize_t size = 1; size > 0;) {
        size = recv(socket, part.data(), part.size(), 0);
        if (size > 0) text.append(part.data(), static_cast<std::size_t>(size));
      }
      reactor_.stop();
      return text;
    });
    run_until_stopped(reactor_);
    shutdown(socket, SHUT_RDWR);  // Ends the reader, if the server has not.
    said.wait();
    close(socket);
    return said.get();
  }

  Reactor reactor_;
  std::function<HttpPart(std::string&)> make_;
  HttpServer server_{reactor_, [this](const HttpRequest&, const auto& exchange) {
                       exchange->answer({.body = "<", .next_part = make_});
                     }};
  std::uint16_t port_;
};

constexpr const char* kLast = "GET / HTTP/1.1\r\nConnection: close\r\n\r\n";

TEST_F(HttpTest, SendsPartsAsTheyAreMadeAndKeepsTheConnection) {
  answer({"a", "", "b>"});
  const std::string said = talk(std::string("GET / HTTP/1.1\r\n\r\n") + kLast);
  EXPECT_THAT(said, StartsWith("HTTP/1.1 200 OK\r\nX-Content-Type-Options: nosniff\r\n"
                               "Transfer-Encoding: chunked\r\n\r\n"
                               "2\r\n<a\r\n2\r\nb>\r\n0\r\n\r\nHTTP/1.1 200 OK\r\n"));
  EXPECT_THAT(said, EndsWith("\r\n2\r\nb>\r\n0\r\n\r\n"));
}

TEST_F(HttpTest, SendsASinglePartWithItsLength) {
  answer({"a>"});
  const std::string said = talk(kLast);
  EXPECT_THAT(said, HasSubstr("Content-Length: 3\r\n"));
  EXPECT_THAT(said, EndsWith("\r\n\r\n<a>"));
}

TEST_F(HttpTest, SendsNoChunksToHttp10Clients) {
  answer({"a", "b>"});
  const std::string said = talk("GET / HTTP/1.0\r\n\r\n");
  EXPECT_THAT(said, Not(HasSubstr("chunked")));
  EXPECT_THAT(said, EndsWith("\r\n\r\n<ab>"));
}

TEST_F(HttpTest, ABrokenBodyIsNotTerminated) {
  answer({}, true);
  EXPECT_THAT(talk(kLast), StartsWith("HTTP/1.1 503 "));
  answer({"a", "b"}, true);
  EXPECT_THAT(talk(kLast), EndsWith("\r\n1\r\nb\r\n"));
}

TEST_F(HttpTest, HeadRequestsGetNoBody) {
  make_ = [](std::string&) -> HttpPart {
    ADD_FAILURE() << "made in vain";
    return HttpPart::Last;
  };
  EXPECT_THAT(talk("HEAD / HTTP/1.1\r\nConnection: close\r\n\r\n"), EndsWith("chunked\r\n\r\n"));
  make_ = nullptr;
  EXPECT_THAT(talk("HEAD / HTTP/1.1\r\nConnection: close\r\n\r\n"),
              EndsWith("Content-Length: 1\r\n\r\n"));
}

TEST_F(HttpTest, CompressesPartsAsOneText) {
  const std::string line(100'000, 'x');
  answer({line, line, ">"});
  const std::string said = talk("GET / HTTP/1.0\r\nAccept-Encoding: gzip\r\n\r\n");
  EXPECT_THAT(said, HasSubstr("Content-Encoding: gzip\r\n"));
  std::string small = said.substr(said.find("\r\n\r\n") + 4);
  std::string text(300'000, '\0');
  z_stream stream{};
  ASSERT_EQ(inflateInit2(&stream, 15 + 16), Z_OK);
  stream.next_in = reinterpret_cast<Bytef*>(small.data());
  stream.avail_in = static_cast<uInt>(small.size());
  stream.next_out = reinterpret_cast<Bytef*>(text.data());
  stream.avail_out = static_cast<uInt>(text.size());
  EXPECT_EQ(inflate(&stream, Z_FINISH), Z_STREAM_END);
  text.resize(stream.total_out);
  inflateEnd(&stream);
  EXPECT_EQ(text, "<" + line + line + ">");
}

TEST_F(HttpTest, MakesPartsOnlyAsFastAsTheClientReads) {
  auto made = std::make_shared<int>(0);
  make_ = [made](std::string& text) {
    text.append(100'000, 'x');
    ++*made;
    return HttpPart::More;
  };
  const int socket = connected();
  ASSERT_GT(send(socket, kLast, std::string_view(kLast).size(), 0), 0);
  run_awake_for(reactor_, milliseconds(300));
  const int unread = *made;
  EXPECT_GT(unread, 0);
  reactor_.run_for(milliseconds(100));
  EXPECT_EQ(*made, unread);

  close(socket);
  make_ = nullptr;
  EXPECT_TRUE(eventually(reactor_, [&] { return made.use_count() == 1; }));
}

// All of the server's timeouts are shorter than the silence.
TEST_F(HttpTest, AnIdleConnectionHasNoTimeout) {
  HttpServer server(reactor_,
                    [](const HttpRequest&, const auto& exchange) { exchange->answer({}); },
                    {.part_timeout = milliseconds(10), .response_timeout = milliseconds(10)});
  port_ = *server.listen("127.0.0.1", 0);
  const int socket = connected();
  for (int request = 0; request < 3; ++request) {
    reactor_.run_for(milliseconds(50));
    const std::string_view text = "GET / HTTP/1.1\r\n\r\n";
    ASSERT_GT(send(socket, text.data(), text.size(), MSG_NOSIGNAL), 0);
    std::array<char, 4'096> said{};
    ssize_t size = -1;
    ASSERT_TRUE(eventually(reactor_, [&] {
      if (size < 0) size = recv(socket, said.data(), said.size(), MSG_DONTWAIT);
      return size >= 0;
    }));
    ASSERT_GT(size, 0) << "closed before request " << request;
  }
  close(socket);
}

TEST_F(HttpTest, ARequestThatStopsIsClosed) {
  HttpServer server(reactor_, [](const HttpRequest&, const auto&) { FAIL(); },
                    {.part_timeout = milliseconds(1)});
  port_ = *server.listen("127.0.0.1", 0);
  EXPECT_EQ(talk("GET / HTTP/1.1\r\n"), "");
}

TEST_F(HttpTest, UnfinishedRequestsShareALimit) {
  HttpServer server(reactor_,
                    [](const HttpRequest&, const auto& exchange) { exchange->answer({}); },
                    {.short_requests = 10'000, .long_requests = 100'000});
  port_ = *server.listen("127.0.0.1", 0);
  const std::string head = "POST / HTTP/1.1\r\nContent-Length: 200000\r\nConnection: close\r\n\r\n";
  const int holds = connected();
  const std::string part = head + std::string(9'000, 'x');
  ASSERT_EQ(send(holds, part.data(), part.size(), 0), ssize_t(part.size()));
  run_awake_for(reactor_, milliseconds(50));
  EXPECT_THAT(talk(part), StartsWith("HTTP/1.1 503 "));
  EXPECT_THAT(talk(kLast), StartsWith("HTTP/1.1 200 "));  // It arrives at once.
  close(holds);
  run_awake_for(reactor_, milliseconds(50));
  EXPECT_THAT(talk(head + std::string(200'000, 'x')), StartsWith("HTTP/1.1 503 "));
}

TEST_F(HttpTest, AHandlerGetsTheJoinedChunksButNoTrailers) {
  HttpServer server(reactor_, [](const HttpRequest& request, const auto& exchange) {
    const std::string headers = std::string(request.header("a")).append(request.header("b"));
    exchange->answer({.body = request.path + " " + request.query + " " + headers + request.body});
  });
  port_ = *server.listen("127.0.0.1", 0);
  EXPECT_THAT(talk("PUT /p?q HTTP/1.1\r\nA: 1\r\nConnection: TE, Close\r\n"
                   "Transfer-Encoding: chunked\r\n\r\n1\r\nx\r\n2\r\nyz\r\n0\r\nB: 2\r\n\r\n"),
              EndsWith("\r\n\r\n/p q 1xyz"));
}

TEST_F(HttpTest, EachConnectionHeaderCounts) {
  HttpServer server(reactor_,
                    [](const HttpRequest&, const auto& exchange) { exchange->answer({}); });
  port_ = *server.listen("127.0.0.1", 0);
  EXPECT_THAT(talk("GET / HTTP/1.1\r\nConnection: TE\r\nConnection: close\r\n\r\n"
                   "GET / HTTP/1.1\r\nConnection: close\r\n\r\n"),
              StartsWith("HTTP/1.1 200 OK\r\nConnection: close\r\n"));
}

TEST(HttpAtASocketFile, AnswersAsAtAPort) {
  const TempFolder folder;
  const std::string path = folder.path("socket");
  Reactor reactor;
  auto server = std::make_unique<HttpServer>(
      reactor, [](const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
        exchange->answer({.body = request.path + " of " + std::string(request.header("Host"))});
      });
  ASSERT_TRUE(server->listen_at(path));
  struct stat status {};
  ASSERT_EQ(stat(path.c_str(), &status), 0);
  EXPECT_EQ(status.st_mode, S_IFSOCK | S_IRUSR | S_IWUSR);

  auto asked = std::async(std::launch::async, [&] {
    return HttpClient::create("unix://" + path)->ask({.method = "GET", .path = "/version"});
  });
  EXPECT_TRUE(eventually(reactor, [&] {
    return asked.wait_for(std::chrono::seconds(0)) == std::future_status::ready;
  }));
  const auto answer = asked.get();
  ASSERT_TRUE(answer) << answer.error().message;
  EXPECT_EQ(answer->body, "/version of localhost");

  server = nullptr;
  EXPECT_FALSE(std::filesystem::exists(path));
}

}  // namespace
}  // namespace meseta
