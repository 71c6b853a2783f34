// RequestReader reads the requests of a connection. It reads the head of a request first, and the
// body only when asked to.
//
// The bytes of an incomplete request count towards limits that all connections share.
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

// The limits that apply to all connections of a server together.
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
  // Called when a read is done. `failure` is empty on success. Otherwise it is the response to send
  // for a bad request, or has the status 0 if the client has disconnected.
  using Done = std::function<void(std::optional<HttpResponse> failure)>;

  // `shared` and `limits` must outlive the reader.
  RequestReader(std::shared_ptr<Socket> socket, SharedLimits& shared,
                const HttpServer::Limits& limits)
      : socket_(std::move(socket)), shared_(shared), limits_(limits) {}

  // Reads the head of the next request. `done` must keep the reader alive, and may be called before
  // this function returns.
  void read_head(Done done);
  void read_body(std::size_t bytes_max, Done done);
  // Reads until request() holds some bytes of the body, or the request is complete. The caller must
  // set the socket's deadline.
  void read_part(Done done);

  // Returns the request as far as it has been read.
  [[nodiscard]] HttpRequest& request() { return parser_->request(); }
  [[nodiscard]] const RequestParser& parser() const { return *parser_; }
  // Returns true if the whole request has been read.
  [[nodiscard]] bool complete() const { return parser_->is_done(); }
  // Returns the body length from the Content-Length header, or 0 if there is no such header.
  [[nodiscard]] std::uint64_t body_length() const { return parser_->content_length().value_or(0); }
  // Returns true if the client waits for a response with status 100 before it sends the body (RFC
  // 9110, 10.1.1).
  [[nodiscard]] bool awaits_continue();
  // Returns true if the whole body has arrived, so that read_body() will not have to wait.
  [[nodiscard]] bool has_body() const;
  // Returns true if the whole head of the next request has arrived and has the same method and path
  // as the current request. If `any_path` is true, the path may differ.
  [[nodiscard]] bool has_similar_head(bool any_path) const;
  // If `privileged` is true, short requests are read even when other connections have used up the
  // shared byte limit.
  void set_privileged(bool privileged) { privileged_ = privileged; }

 private:
  [[nodiscard]] std::string_view unparsed() const;
  void parse(Done done);
  void read(Done done);
  // Counts the received bytes of the current request against the shared limit. Returns false if
  // they exceed it.
  [[nodiscard]] bool count_bytes();

  std::shared_ptr<Socket> socket_;
  SharedLimits& shared_;
  const HttpServer::Limits& limits_;
  boost::beast::flat_buffer buffer_;
  std::optional<RequestParser> parser_{std::in_place};
  // The size of the last read in bytes. It determines the size of the next read, so the buffer
  // grows only for a client that fills it.
  std::size_t last_read_ = 0;
  ByteBudget::Share share_;
  // The maximum size of the body. Empty until reading of the body begins.
  std::optional<std::size_t> body_max_;
  bool in_parts_ = false;
  bool privileged_ = false;
};

}  // namespace meseta
