// ClientConnection is the client side of an HTTP request and its response. It never blocks.
//
//     socket()->connect --> send --> send_chunk ... --> read_head --> read_body ...
//
// Each step may begin only after the previous step is done. The caller sets the deadlines on the
// socket.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include "backends/linux/io/net/caller.hpp"
#include "backends/linux/io/net/http_message.hpp"
#include "backends/linux/io/net/socket.hpp"

namespace meseta {

struct AnswerLimits {
  std::uint32_t head_bytes_max = 8U << 10U;
  std::uint64_t body_bytes_max = UINT64_MAX;
};

class ClientConnection : public std::enable_shared_from_this<ClientConnection> {
 public:
  using Done = Socket::Ready;

  ClientConnection(boost::asio::io_context& io, const Caller& caller, AnswerLimits limits = {});
  ~ClientConnection();

  [[nodiscard]] const std::shared_ptr<Socket>& socket() const { return socket_; }

  // Sends `request`, with `host` as the value of the Host header. If `chunked` is true, only the
  // head is sent, and the body must follow through send_chunk().
  void send(const std::string& host, const HttpRequest& request, bool chunked, Done done);
  // Sends one copy of `request` for each element of `bodies`. The responses can be read before
  // `done` is called.
  void send_each(const std::string& host, const HttpRequest& request,
                 std::span<const std::string> bodies, Done done);
  // Sends one chunk of the request body. An empty `part` ends the body.
  void send_chunk(const std::string& part, Done done);
  void read_head(Done done);
  // If a complete response without a body is already in the read buffer, consumes it and returns
  // true, which saves a turn of the event loop. Otherwise returns false and changes nothing.
  [[nodiscard]] bool take_short_answer();
  // Calls send() and then read_head().
  void ask(const std::string& host, const HttpRequest& request, Done done);
  // Reads into body() until it holds at least `bytes` bytes or the response is complete.
  void read_body(std::size_t bytes, Done done);

  [[nodiscard]] HttpResponse head() const;
  [[nodiscard]] unsigned status() const;
  [[nodiscard]] std::string status_line() const;
  // Returns HOST:PORT/PATH if the response is a redirect as masters send it: status 307 with the
  // location `//HOST:PORT/PATH`. Returns nothing for any other response.
  [[nodiscard]] std::optional<std::string> redirection() const;
  // Returns the part of the response body that has been read. The caller may remove the bytes that
  // it has used.
  [[nodiscard]] std::string& body() { return body_; }
  [[nodiscard]] bool is_complete() const;
  // Discards a complete response, so that send() can be called again. Returns false if the
  // connection cannot be used for another request.
  [[nodiscard]] bool reuse();
  // Discards a complete response, so that read_head() can read the next response after send_each().
  // Returns false if the response is incomplete or closes the connection.
  [[nodiscard]] bool next_answer();

 private:
  struct Answer;

  [[nodiscard]] std::string request_head(const std::string& host, const HttpRequest& request) const;
  void write(std::string text, Done done);
  [[nodiscard]] Socket::Done as_result(Done done);

  std::shared_ptr<Socket> socket_;
  Caller caller_;
  std::string unsent_;
  std::unique_ptr<Answer> answer_;
  std::string body_;
};

}  // namespace meseta
