// ClientConnection is the client's side of one HTTP request and its answer. It never blocks.
//
//     socket()->connect --> send --> send_chunk ... --> read_head --> read_body ...
//
// A step begins when the one before it is done. The caller sets the deadlines, on the socket.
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

  // `host`: the value of the Host header. `chunked`: the body comes from send_chunk() instead.
  void send(const std::string& host, const HttpRequest& request, bool chunked, Done done);
  // One request for each body. Their answers can be read before this is done.
  void send_each(const std::string& host, const HttpRequest& request,
                 std::span<const std::string> bodies, Done done);
  void send_chunk(const std::string& part, Done done);  // An empty one is the last.
  void read_head(Done done);
  // Reads an answer without a body if it has arrived with the last one, which saves a turn of the
  // event loop. Otherwise nothing changes.
  [[nodiscard]] bool take_short_answer();
  void ask(const std::string& host, const HttpRequest& request, Done done);  // send, read_head.
  // Appends to body() until that has at least `bytes`, or the answer is whole.
  void read_body(std::size_t bytes, Done done);

  [[nodiscard]] HttpResponse head() const;
  [[nodiscard]] unsigned status() const;
  [[nodiscard]] std::string status_line() const;
  // The target of a redirect as masters write it, `//HOST:PORT/PATH`, without the first slashes.
  [[nodiscard]] std::optional<std::string> redirection() const;
  [[nodiscard]] std::string& body() { return body_; }  // The caller can remove what it has used.
  [[nodiscard]] bool whole() const;
  // Forgets a whole answer, so that send() can follow. False: the connection takes no more
  // requests.
  [[nodiscard]] bool reuse();
  // The same after send_each(), so that read_head() can follow.
  [[nodiscard]] bool next_answer();

 private:
  struct Answer;

  [[nodiscard]] std::string first_lines(const std::string& host, const HttpRequest& request) const;
  void write(std::string text, Done done);
  [[nodiscard]] Socket::Done as_result(Done done);

  std::shared_ptr<Socket> socket_;
  Caller caller_;
  std::string unsent_;
  std::unique_ptr<Answer> answer_;
  std::string body_;
};

}  // namespace meseta
