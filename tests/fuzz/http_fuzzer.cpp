// Fuzzes a connection of the HTTP server. The input is all that its client sends.
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <memory>
#include <tuple>

#include "backends/linux/io/net/credentials.hpp"
#include "backends/linux/io/net/http_connection.hpp"
#include "backends/linux/io/net/media_types.hpp"
#include "backends/linux/io/net/request_reader.hpp"
#include "backends/linux/io/net/socket.hpp"
#include "backends/linux/io/os/gzip.hpp"
#include "engine/base/check.hpp"
#include "tests/fuzz/fuzzer.hpp"

namespace meseta {

namespace {

// Bytes. Small, so that inputs exceed them.
constexpr std::size_t kHeadMax = 512;
constexpr std::size_t kBodyMax = 256;

void admit(HttpRequest& head, const std::function<void(HttpServer::Admission)>& decided) {
  const std::string_view login = head.credentials("Basic");
  if (!login.empty() && !basic_credential(login)) return decided({.refusal = refused(401, "No")});
  decided({.body_bytes_max = kBodyMax, .streamed = head.method == "PUT", .one_way = head.http_1_0});
}

void receive_parts(const std::shared_ptr<HttpExchange>& exchange) {
  exchange->receive(std::nullopt, [exchange](const std::string&, HttpPart part) {
    if (part == HttpPart::More) return receive_parts(exchange);
    exchange->answer({});
  });
}

void answer(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange) {
  CHECK(request.body.size() <= kBodyMax);
  std::ignore = request.parameter("path");
  std::ignore = encoding_of(request);
  std::ignore = accepted_encoding(request.header("Accept"));
  std::ignore = accepts_gzip(request.header("Accept-Encoding"));
  if (request.method == "PUT") return receive_parts(exchange);
  exchange->answer(
      {.status = request.method == "POST" ? 202U : 200U, .silent = request.path.ends_with("Call")});
}

}  // namespace

void fuzz(std::string_view input) {
  static Reactor reactor;
  const HttpServer::Limits limits{.header_bytes_max = kHeadMax};
  const HttpService service{answer, admit, limits, std::make_shared<SharedLimits>(limits)};
  std::array<int, 2> ends{};
  CHECK(socketpair(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK, 0, ends.data()) == 0);
  auto socket = std::make_shared<Socket>(
      Socket::Native(reactor.io(), Socket::Protocol(AF_UNIX, 0), ends[0]), nullptr);
  const std::weak_ptr<Socket> served = socket;
  serve_http(reactor, std::move(socket), service);
  const auto serve = [] {
    reactor.io().restart();
    reactor.io().poll();
  };
  // A request can be cut anywhere on its way.
  const std::size_t step = 1 + input.size() / (1 + input.size() % 7);
  for (std::size_t sent = 0; sent < input.size(); sent += step) {
    const std::string_view part = input.substr(sent, step);
    send(ends[1], part.data(), part.size(), MSG_NOSIGNAL);
    serve();
  }
  close(ends[1]);
  serve();
  CHECK(served.expired());  // Nothing is kept of a client that has disconnected.
}

}  // namespace meseta
