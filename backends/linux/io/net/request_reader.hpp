// RequestReader reads the requests of a connection: first the head, then the body if it is wanted.
//
// What has arrived of a request counts towards limits that all connections share.
#pragma once

#include <boost/beast/core/flat_buffer.hpp>
#include <cstddef>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>

#include "backends/linux/io/net/connection_pool.hpp"
#include "backends/linux/io/net/http_server.hpp"
#include "backends/linux/io/net/request_parser.hpp"

namespace meseta {

class Socket;

// Limits of all connections of a server together.
struct SharedLimits {
  explicit SharedLimits(const HttpServer::Limits& limits)
      : connections(limits.connections, [this] { reached(ServerLimit::Connections); }),
        short_requests(limits.short_requests),
        long_requests(limits.long_requests) {}

  std::function<void(ServerLimit)> reached = [](ServerLimit) {};
  ConnectionPool connections;
  ByteBudget short_requests;
  ByteBudget long_requests;
};

class RequestReader {
 public:
  // `failure` is the answer to a bad request; its status is 0 if the client has disconnected.
  using Done = std::function<void(std::optional<HttpResponse> failure)>;

  // The limits must outlive it.
  RequestReader(std::shared_ptr<Socket> socket, SharedLimits& shared,
                const HttpServer::Limits& limits)
      : socket_(std::move(socket)), shared_(shared), limits_(limits) {}

  // `done` keeps the reader alive. It may be called at once.
  void read_head(Done done);
  void read_body(std::size_t bytes_max, Done done);
  // Reads until request() has a part of the body, or is complete. The caller sets the deadline.
  void read_part(Done done);

  // What has been read of the request.
  [[nodiscard]] HttpRequest& request() { return parser_->request(); }
  [[nodiscard]] const RequestParser& parser() const { return *parser_; }
  // Whether there is nothing more of this request to read.
  [[nodiscard]] bool complete() const { return parser_->is_done(); }
  // What the headers say; 0 if they do not.
  [[nodiscard]] std::uint64_t body_length() const { return parser_->content_length().value_or(0); }
  // Whether the client sends the body only after a response with the status 100 (RFC 9110, 10.1.1).
  [[nodiscard]] bool awaits_continue();
  // Whether read_body() will not have to wait.
  [[nodiscard]] bool has_body() const;
  // Whether the whole head of the next request has arrived, with the method and path of this one.
  [[nodiscard]] bool has_similar_head(bool any_path) const;
  // Whether short requests are read even if other connections have used up the shared limit.
  void set_privileged(bool privileged) { privileged_ = privileged; }

 private:
  [[nodiscard]] std::string_view unparsed() const;
  void parse(Done done);
  void read(Done done);
  // Counts what has arrived. False if there is too much.
  [[nodiscard]] bool count_bytes();

  std::shared_ptr<Socket> socket_;
  SharedLimits& shared_;
  const HttpServer::Limits& limits_;
  boost::beast::flat_buffer buffer_;
  std::optional<RequestParser> parser_{std::in_place};
  std::size_t last_read_ = 0;  // Bytes. The buffer grows only for a client that fills it.
  ByteBudget::Share share_;
  std::optional<std::size_t> body_max_;  // Set while the body is being read.
  bool in_parts_ = false;
  bool privileged_ = false;
};

}  // namespace meseta
