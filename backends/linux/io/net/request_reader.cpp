#include "backends/linux/io/net/request_reader.hpp"

#include <algorithm>
#include <boost/beast/http/error.hpp>
#include <string>
#include <string_view>
#include <utility>

#include "api/error_texts.hpp"
#include "backends/linux/io/net/socket.hpp"

namespace meseta {

namespace http = boost::beast::http;

using boost::system::error_code;

namespace {

// The smallest read size, which is also the buffer size of each idle connection.
constexpr std::size_t kReadBytesMin = 1U << 10U;
constexpr std::size_t kReadBytesMax = 64U << 10U;  // The largest read size.
// A request of up to this many bytes counts as short.
constexpr std::size_t kShortRequestMax = 64U << 10U;

HttpResponse too_long(std::size_t bytes_max) {
  return refused(413, "The request is too large: expected a body of at most " +
                          std::to_string(bytes_max) + " bytes");
}

HttpResponse too_long_head(std::size_t bytes_max) {
  return refused(
      431, "The headers are too large: expected at most " + std::to_string(bytes_max) + " bytes");
}

}  // namespace

void RequestReader::read_head(Done done) {
  parser_.emplace();
  parser_->header_limit(static_cast<std::uint32_t>(limits_.header_bytes_max));
  parser_->body_limit(boost::none);  // read_body() sets the body limit later.
  body_max_.reset();
  in_parts_ = false;
  share_.drop();
  if (buffer_.size() == 0 && buffer_.capacity() > kReadBytesMin) buffer_ = {};
  socket_->expires_never();
  parse(std::move(done));
}

void RequestReader::read_body(std::size_t bytes_max, Done done) {
  body_max_ = bytes_max;
  if (body_length() > bytes_max) return done(too_long(bytes_max));
  parser_->body_limit(bytes_max);
  parse(std::move(done));
}

void RequestReader::read_part(Done done) {
  body_max_ = SIZE_MAX;
  in_parts_ = true;
  parse(std::move(done));
}

bool RequestReader::awaits_continue() {
  return !complete() && parser_->speaks_http_1_1() && buffer_.size() == 0 &&
         equals_ignoring_case(request().header("Expect"), "100-continue");
}

bool RequestReader::has_body() const {
  return complete() || (!parser_->chunked() && body_length() <= buffer_.size());
}

bool RequestReader::has_similar_head(bool any_path) const {
  std::string_view text = unparsed();
  const auto skip = [&](std::string_view word) {
    if (!text.starts_with(word) || !text.substr(word.size()).starts_with(' ')) return false;
    text.remove_prefix(word.size() + 1);
    return true;
  };
  const HttpRequest& last = parser_->request();
  return skip(last.method) && (any_path || skip(last.path)) &&
         text.find("\r\n\r\n") != std::string_view::npos;
}

std::string_view RequestReader::unparsed() const {
  return {static_cast<const char*>(buffer_.data().data()), buffer_.size()};
}

void RequestReader::parse(Done done) {
  const auto is_read = [&] { return body_max_ ? parser_->is_done() : parser_->is_header_done(); };
  error_code error;
  while (!is_read() && !error) {
    std::string_view text = unparsed();
    // Skip empty lines before the request line (RFC 9112, 2.2).
    while (!parser_->got_some() && text.starts_with("\r\n")) {
      buffer_.consume(2);
      text.remove_prefix(2);
    }
    if (text.empty() || (!parser_->got_some() && text == "\r")) break;
    buffer_.consume(parser_->put(buffer_.data(), error));
  }
  // Release the counted bytes, because a complete request is handled immediately.
  if (parser_->is_done()) share_.drop();
  if (is_read()) return done({});
  if (error == http::error::header_limit || buffer_.size() > limits_.header_bytes_max) {
    return done(too_long_head(limits_.header_bytes_max));
  }
  if (error == http::error::body_limit) return done(too_long(*body_max_));
  if (error == http::error::bad_version) {
    return done(refused(505, "The HTTP version is not supported: expected HTTP/1.1"));
  }
  if (error && error != http::error::need_more) {
    return done(refused(400, "The request is malformed: " + error.message()));
  }
  if (in_parts_ && !request().body.empty()) return done({});
  if (!count_bytes()) {
    shared_.reached(ServerLimit::Requests);
    return done(refused(
        503, std::string(api::kTooManyText) + " requests are being received; try again later"));
  }
  read(std::move(done));
}

bool RequestReader::count_bytes() {
  const std::size_t bytes = request().body.size() + buffer_.size();
  if (privileged_ && bytes <= kShortRequestMax) return true;
  return share_.set(bytes > kShortRequestMax ? shared_.long_requests : shared_.short_requests,
                    bytes);
}

void RequestReader::read(Done done) {
  // The deadline applies only once a request has begun. Between requests, the client may stay idle.
  const bool begun = parser_->got_some() || buffer_.size() > 0;
  if (!in_parts_ && begun) socket_->expires_after(limits_.part_timeout);
  const std::size_t free = buffer_.capacity() - buffer_.size();
  const std::size_t part =
      begun ? std::clamp(4 * last_read_, kReadBytesMin, kReadBytesMax) : kReadBytesMin;
  socket_->async_read_some(
      buffer_.prepare(std::max(free, part)),
      [this, done = std::move(done)](error_code error, std::size_t size) mutable {
        if (error) return done(HttpResponse{.status = 0});
        buffer_.commit(size);
        last_read_ = size;
        parse(std::move(done));
      });
}

}  // namespace meseta
