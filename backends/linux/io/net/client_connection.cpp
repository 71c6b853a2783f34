#include "backends/linux/io/net/client_connection.hpp"

#include <array>
#include <boost/asio/write.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>
#include <boost/beast/http/read.hpp>
#include <charconv>
#include <utility>

namespace meseta {

namespace http = boost::beast::http;

using boost::system::error_code;

struct ClientConnection::Answer {
  static constexpr std::size_t kReadBytes = 64U << 10U;

  explicit Answer(AnswerLimits given) : limits(given) { begin(); }

  void begin() {
    parser.emplace();
    parser->header_limit(limits.head_bytes_max);
    parser->body_limit(limits.body_bytes_max);
  }

  AnswerLimits limits;
  // The buffer has a maximum size, because the parser does not limit the length of the lines
  // between chunks.
  boost::beast::flat_buffer buffer{2 * kReadBytes};
  std::optional<http::response_parser<http::buffer_body>> parser;
  std::string part;
};

ClientConnection::ClientConnection(boost::asio::io_context& io, const Caller& caller,
                                   AnswerLimits limits)
    : socket_(std::make_shared<Socket>(Socket::Native(io), caller.tls)),
      caller_(caller),
      answer_(std::make_unique<Answer>(limits)) {}

ClientConnection::~ClientConnection() = default;

std::string ClientConnection::request_head(const std::string& host,
                                           const HttpRequest& request) const {
  std::string text = request.method + " " + request.path;
  if (!request.query.empty()) text += "?" + request.query;
  text += " HTTP/1.1\r\nHost: " + host + "\r\n";
  const std::string authorization = caller_.header();
  if (!authorization.empty()) text += "Authorization: " + authorization + "\r\n";
  for (const auto& [name, value] : request.headers) text += name + ": " + value + "\r\n";
  return text;
}

void ClientConnection::send(const std::string& host, const HttpRequest& request, bool chunked,
                            Done done) {
  std::string text = request_head(host, request);
  if (chunked) return write(text + "Transfer-Encoding: chunked\r\n\r\n", std::move(done));
  if (!request.body.empty() || request.method == "POST" || request.method == "PUT") {
    text += "Content-Length: " + std::to_string(request.body.size()) + "\r\n";
  }
  write(text + "\r\n" + request.body, std::move(done));
}

void ClientConnection::send_each(const std::string& host, const HttpRequest& request,
                                 std::span<const std::string> bodies, Done done) {
  const std::string head = request_head(host, request) + "Content-Length: ";
  std::string text;
  for (const std::string& body : bodies) {
    text.append(head).append(std::to_string(body.size())).append("\r\n\r\n").append(body);
  }
  answer_->buffer.reserve(Answer::kReadBytes);
  write(std::move(text), std::move(done));
}

void ClientConnection::send_chunk(const std::string& part, Done done) {
  std::array<char, 2 * sizeof(std::size_t)> size{};
  char* const end = std::to_chars(size.data(), size.data() + size.size(), part.size(), 16).ptr;
  write(std::string(size.data(), end) + "\r\n" + part + "\r\n", std::move(done));
}

void ClientConnection::write(std::string text, Done done) {
  unsent_ = std::move(text);
  boost::asio::async_write(*socket_, boost::asio::buffer(unsent_), as_result(std::move(done)));
}

void ClientConnection::read_head(Done done) {
  http::async_read_header(*socket_, answer_->buffer, *answer_->parser, as_result(std::move(done)));
}

bool ClientConnection::take_short_answer() {
  if (answer_->buffer.size() == 0) return false;
  error_code error;
  const std::size_t used = answer_->parser->put(answer_->buffer.data(), error);
  const bool taken = !error && is_complete();
  taken ? answer_->buffer.consume(used) : answer_->begin();
  return taken;
}

void ClientConnection::ask(const std::string& host, const HttpRequest& request, Done done) {
  send(host, request, false, [this, done = std::move(done)](const Result<void>& sent) {
    if (!sent) return done(sent);
    read_head(done);
  });
}

void ClientConnection::read_body(std::size_t bytes, Done done) {
  if (body_.size() >= bytes || is_complete()) return done({});
  // Without this reservation, Beast would read only 512 bytes at a time.
  answer_->buffer.reserve(Answer::kReadBytes);
  answer_->part.resize(Answer::kReadBytes);
  auto& body_buffer = answer_->parser->get().body();
  body_buffer = {.data = answer_->part.data(), .size = Answer::kReadBytes};
  http::async_read_some(
      *socket_, answer_->buffer, *answer_->parser,
      as_result([this, bytes, &body_buffer, done = std::move(done)](const Result<void>& read) {
        body_.append(answer_->part, 0, Answer::kReadBytes - body_buffer.size);
        if (!read) return done(read);
        read_body(bytes, done);
      }));
}

// Wraps `done` as a socket handler, which keeps the connection alive until `done` has returned.
Socket::Done ClientConnection::as_result(Done done) {
  return [self = shared_from_this(), done = std::move(done)](error_code error, std::size_t) {
    if (!error || error == http::error::need_buffer) return done({});
    if (error == http::error::partial_message)
      return done(refuse("the server has closed the connection"));
    if (error == http::error::end_of_stream) error = boost::asio::error::eof;
    done(refuse(self->socket_->reason_of(error)));
  };
}

HttpResponse ClientConnection::head() const {
  const auto& message = answer_->parser->get();
  HttpResponse head{.status = message.result_int()};
  for (const auto& field : message) head.headers.emplace_back(field.name_string(), field.value());
  return head;
}

unsigned ClientConnection::status() const { return answer_->parser->get().result_int(); }

std::string ClientConnection::status_line() const {
  const auto& message = answer_->parser->get();
  return "HTTP/1." + std::to_string(message.version() % 10) + " " +
         std::to_string(message.result_int()) + " " + std::string(message.reason());
}

std::optional<std::string> ClientConnection::redirection() const {
  const auto& message = answer_->parser->get();
  const std::string place(message[http::field::location]);
  if (message.result_int() != 307 || !place.starts_with("//")) return std::nullopt;
  return place.substr(2);
}

bool ClientConnection::is_complete() const { return answer_->parser->is_done(); }

bool ClientConnection::reuse() { return answer_->buffer.size() == 0 && next_answer(); }

bool ClientConnection::next_answer() {
  if (!is_complete() || !answer_->parser->keep_alive()) return false;
  answer_->begin();
  body_.clear();
  return true;
}

}  // namespace meseta
