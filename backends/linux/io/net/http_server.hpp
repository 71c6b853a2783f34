// HttpServer is an HTTP/1.1 server over TCP, TLS and a Unix domain socket.
//
//     head of a request  -->  admission  -->  body  -->  handler  -->  answer
//
// The requests of a connection are handled one at a time. If a handler answers 202 immediately and
// the next request for the same path has already arrived, that request is handled before the
// reactor does anything else, and the responses are sent together (see held_answers.hpp). A
// connection stays open until its client closes it, or until the server has too many connections
// (see connection_pool.hpp).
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

  // The decision whether and how the body of a request is read. It is made when the head has
  // arrived.
  struct Admission {
    // If set, the request is refused with this response, and the handler is not called.
    std::optional<HttpResponse> refusal;
    std::size_t body_bytes_max = 64U << 20U;  // The maximum size of the request body in bytes.
    // If true, the handler is called before the body is read, and receives the body in parts. A
    // body with chunked encoding then has no size limit.
    bool streamed = false;
    // True if the client may not wait for the response, and a successful response does not prove
    // that the client is known. The client's next request is batched with this request whatever its
    // path is, and is handled even if the client has disconnected.
    bool one_way = false;
    // Called in place of the handler if the body cannot be read. May be empty.
    std::function<void(const HttpRequest&, const HttpResponse& failure)> on_read_failure;
  };
  // Decides on the admission of a request, and calls `decided` exactly once, either immediately or
  // later. `head` is the request without its body. It stays valid until `decided` is called, and
  // the function may set its principal.
  using Admit = std::function<void(HttpRequest& head, std::function<void(Admission)> decided)>;

  struct Limits {
    // The maximum size of a request's first line and headers, in bytes.
    std::size_t header_bytes_max = 64U << 10U;
    // The maximum number of bytes of a stream that may wait to be sent. Above it, the client is
    // disconnected.
    std::size_t unsent_bytes_max = 64U << 20U;
    // The time that a client has to send the next bytes of a request that it has begun, or to read
    // the next chunk of a response.
    Duration part_timeout = seconds(30);
    // The time that a client has to read a response that consists of a single part.
    Duration response_timeout = minutes(5);
    std::size_t connections = 20'000;
    // The limits on the total bytes of all requests that are still being received. A request counts
    // as short until it exceeds 64 KiB, and as long after that.
    std::size_t short_requests = 64U << 20U;
    std::size_t long_requests = 256U << 20U;
    // When a connection has this many unsent 202 responses, they are sent, and other connections
    // get their turn.
    std::size_t held_answers_max = 256;
  };

  // If `admit` is empty, all requests are admitted.
  HttpServer(Reactor& reactor, Handler handler, Limits limits, Admit admit = {});
  HttpServer(Reactor& reactor, Handler handler)
      : HttpServer(reactor, std::move(handler), Limits()) {}
  ~HttpServer();
  HttpServer(const HttpServer&) = delete;
  HttpServer& operator=(const HttpServer&) = delete;

  // Starts listening at `ip` and `port`, and returns the port. If `port` is 0, the kernel chooses
  // it. If `tls` is null, connections are not encrypted.
  [[nodiscard]] Result<std::uint16_t> listen(const std::string& ip, std::uint16_t port,
                                             const std::shared_ptr<const Tls>& tls = nullptr);
  // Also listens at the Unix domain socket `path`, without TLS. The destructor removes the socket
  // file.
  [[nodiscard]] Result<void> listen_at(const std::string& path);
  // Takes over the listening port of `other`, including the clients that wait to be accepted, and
  // serves it without TLS. `other` may use a different reactor.
  void take_port(HttpServer& other);
  // Closes the listening port, so that new clients are refused until the next listen() or
  // take_port(). Existing connections stay open.
  void close_port();
  // Listens on all loopback addresses, and returns the port that the kernel has chosen. Before
  // Linux 5.7, this needs root, and for other users the server listens only on 127.0.0.1.
  [[nodiscard]] Result<std::uint16_t> listen_on_loopback();

  // Sets a function that is called whenever a limit causes a client to be disconnected, refused or
  // delayed.
  void on_limit(std::function<void(ServerLimit)> reached);
  // These two functions return true if the connection limit allows one more stream or upgraded
  // connection. Otherwise the caller must refuse the request. ConnectionPool explains the
  // arguments.
  [[nodiscard]] bool admits_session(std::size_t observers, bool replaces);
  [[nodiscard]] bool admits_observer(std::size_t coming);
  [[nodiscard]] std::size_t connections() const;
  [[nodiscard]] std::size_t connections_max() const;

 private:
  struct Listener;
  std::unique_ptr<Listener> listener_;
};

}  // namespace meseta
