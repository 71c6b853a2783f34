// HttpServer is an HTTP/1.1 server over TCP, TLS and a Unix domain socket.
//
//     head of a request  -->  admission  -->  body  -->  handler  -->  answer
//
// The requests of a connection are handled one at a time. If a handler answers 202 at once, and the
// next request for the same path has arrived, that one is handled before the reactor does anything
// else, and their answers are sent together (held_answers.hpp). A connection stays open until its
// client closes it, or until there are too many (connection_pool.hpp).
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <utility>

#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/net/tls.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/base/result.hpp"

namespace meseta {

enum class ServerLimit : std::uint8_t { Connections, Lasting, Files, Requests, Unsent };
inline constexpr std::size_t kServerLimits = 5;

class HttpServer {
 public:
  using Handler = std::function<void(const HttpRequest&, const std::shared_ptr<HttpExchange>&)>;

  // Whether the body of a request is read.
  struct Admission {
    std::optional<HttpResponse> refusal;  // The answer, if it is not.
    std::size_t body = 64U << 20U;        // Bytes that it can have.
    // The handler is called without the body, and receives it in parts. A body in chunks then has
    // no limit.
    bool streamed = false;
    // The client need not wait for the answer, and success does not show that it is known. Its next
    // request is handled with this one whatever its path is, and also if it has disconnected.
    bool one_way = false;
    // Called in place of the handler if the body cannot be read. May be empty.
    std::function<void(const HttpRequest&, const HttpResponse& failure)> unread;
  };
  // Calls `decided` once, now or later. `head` has no body yet. It exists until then, and its
  // principal can be set.
  using Admit = std::function<void(HttpRequest& head, std::function<void(Admission)> decided)>;

  struct Limits {
    std::size_t header = 64U << 10U;  // Bytes of a request's first line and headers.
    std::size_t unsent = 64U << 20U;  // Bytes of a stream. With more the client is disconnected.
    Duration part = seconds(30);      // For a client to send or read one part of a message.
    Duration whole = minutes(5);      // For a client to read an answer of one part.
    std::size_t connections = 20'000;
    // Bytes of all requests that are being received, while they are short and after that.
    std::size_t short_requests = 64U << 20U;
    std::size_t long_requests = 256U << 20U;
    std::size_t held_answers_max = 256;  // Then they are sent, and other connections are served.
  };

  // Without `admit` all requests are admitted.
  HttpServer(Reactor& reactor, Handler handler, Limits limits, Admit admit = {});
  HttpServer(Reactor& reactor, Handler handler)
      : HttpServer(reactor, std::move(handler), Limits()) {}
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  // Returns the port, which the kernel chooses for port 0. Without `tls` connections are plain.
  [[nodiscard]] Result<std::uint16_t> listen(const std::string& ip, std::uint16_t port,
                                             const std::shared_ptr<const Tls>& tls = nullptr);
  // Also listens at a Unix domain socket, without TLS. The server removes its file at the end.
  [[nodiscard]] Result<void> listen_at(const std::string& path);
  // Takes over a port without TLS, and the clients that wait there. `other` can have another
  // reactor.
  void take_port(HttpServer& other);
  // New clients are refused, until the next listen() or take_port(). Connections stay.
  void close_port();
  // Listens on all addresses of the loopback network, at a port that the kernel chooses. Before
  // Linux 5.7 only root can do that, and others get 127.0.0.1 alone.
  [[nodiscard]] Result<std::uint16_t> listen_on_loopback();

  // `reached` is called each time that a client is closed, refused or kept waiting by a limit.
  void on_limit(std::function<void(ServerLimit)> reached);
  // Whether there is room for one more stream or upgrade. If not, the caller refuses the request.
  // connection_pool.hpp explains the arguments.
  [[nodiscard]] bool admits_session(std::size_t observers, bool replaces);
  [[nodiscard]] bool admits_observer(std::size_t coming);
  [[nodiscard]] std::size_t connections() const;
  [[nodiscard]] std::size_t connections_max() const;

 private:
  struct Listener;
  std::unique_ptr<Listener> listener_;
};

}  // namespace meseta
