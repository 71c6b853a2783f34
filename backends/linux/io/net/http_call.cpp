#include "backends/linux/io/net/http_call.hpp"

#include <poll.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/string_body.hpp>
#include <cerrno>
#include <cstring>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta {

namespace http = boost::beast::http;

struct HttpCall::Answer {
  Answer() {
    parser.eager(true);
    parser.body_limit(boost::none);
  }
  http::response_parser<http::string_body> parser;
};

Result<HttpCall> HttpCall::begin(const std::string& socket, const std::string& method,
                                 const std::string& target, const std::string& body,
                                 const std::string& headers) {
  sockaddr_un address{};
  address.sun_family = AF_UNIX;
  if (socket.size() >= sizeof address.sun_path) return refuse("the path is too long");
  std::copy(socket.begin(), socket.end(), static_cast<char*>(address.sun_path));
  Descriptor connection(::socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0));
  const auto* const to = reinterpret_cast<const sockaddr*>(&address);
  if (connection.get() < 0 || connect(connection.get(), to, sizeof address) != 0) {
    return refuse(strerror(errno));
  }
  std::string request = method + " " + target + " HTTP/1.1\r\nHost: localhost\r\n" + headers;
  if (!body.empty()) request += "Content-Type: application/json\r\n";
  request += "Content-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  return HttpCall(std::move(connection), std::move(request));
}

Result<HttpCall> HttpCall::upload(const std::string& socket, const std::string& target,
                                  Descriptor archive, std::uint64_t bytes) {
  auto call = begin(socket, "POST", target);
  TRY(call);
  call->unsent_ =
      "POST " + target +
      " HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-tar\r\nContent-Length: " +
      std::to_string(bytes) + "\r\n\r\n";
  call->archive_ = std::move(archive);
  call->archive_left_ = bytes;
  return call;
}

Result<void> HttpCall::read_archive() {
  constexpr std::uint64_t kPartBytes = 128U << 10U;
  unsent_.resize(std::min(archive_left_, kPartBytes));
  const ssize_t size = read(archive_.get(), unsent_.data(), unsent_.size());
  if (size <= 0)
    return refuse(size == 0 ? "the archive shrank while it was being sent" : strerror(errno));
  unsent_.resize(static_cast<std::size_t>(size));
  archive_left_ -= unsent_.size();
  return {};
}

HttpCall::HttpCall(Descriptor socket, std::string request)
    : socket_(std::move(socket)),
      unsent_(std::move(request)),
      answer_(std::make_unique<Answer>()) {}
HttpCall::HttpCall(HttpCall&& other) noexcept = default;
HttpCall& HttpCall::operator=(HttpCall&& other) noexcept = default;
HttpCall::~HttpCall() = default;

short HttpCall::events() const { return unsent_.empty() ? POLLIN : POLLIN | POLLOUT; }
bool HttpCall::done() const { return answer_->parser.is_done(); }
std::string HttpCall::take() { return std::exchange(answer_->parser.get().body(), {}); }

unsigned HttpCall::status() const {
  return answer_->parser.is_header_done() ? answer_->parser.get().result_int() : 0;
}

Result<void> HttpCall::send_and_receive() {
  while (!unsent_.empty()) {
    const ssize_t sent = send(socket_.get(), unsent_.data(), unsent_.size(), MSG_NOSIGNAL);
    // A server that refuses an archive stops reading it. Stop sending and read the response, which
    // gives the reason.
    if (sent < 0 && errno == EPIPE && archive_.get() >= 0) {
      unsent_.clear();
      break;
    }
    if (sent < 0 && errno != EAGAIN) return refuse(strerror(errno));
    if (sent < 0) break;
    unsent_.erase(0, static_cast<std::size_t>(sent));
    if (unsent_.empty() && archive_left_ > 0) TRY(read_archive());
  }
  std::array<char, 65'536> part{};
  // The number of reads per call is limited, because a server can send endlessly and faster than
  // this loop reads.
  constexpr int kReadsMax = 16;
  for (int reads = 0; reads < kReadsMax && !done(); ++reads) {
    const ssize_t size = read(socket_.get(), part.data(), part.size());
    if (size < 0 && errno == EAGAIN) return {};
    if (size < 0) return refuse(strerror(errno));
    unparsed_.append(part.data(), static_cast<std::size_t>(size));
    TRY(receive(static_cast<std::size_t>(size)));
  }
  return {};
}

// Parses the bytes in `unparsed_`. `size` is the number of bytes that have just arrived, or 0 if
// the server has closed the connection.
Result<void> HttpCall::receive(std::size_t size) {
  boost::system::error_code error;
  while (!unparsed_.empty() && !done() && !error) {
    const auto parsed = answer_->parser.put(boost::asio::buffer(unparsed_), error);
    unparsed_.erase(0, parsed);
    if (parsed == 0) break;
  }
  if (error && error != http::error::need_more) return refuse(error.message());
  if (size > 0 || done()) return {};
  error = {};
  // Closing the connection is a valid end for some responses, but only after the head has arrived.
  if (answer_->parser.is_header_done()) answer_->parser.put_eof(error);
  if (error || !done()) return refuse("the connection was closed");
  return {};
}

}  // namespace meseta
