#include "backends/linux/net/http_client.hpp"

#include <algorithm>
#include <array>
#include <boost/asio/io_context.hpp>
#include <boost/asio/write.hpp>
#include <boost/beast/core.hpp>
#include <boost/beast/http.hpp>
#include <optional>

#include "backends/linux/net/address.hpp"
#include "backends/linux/net/record_io.hpp"
#include "backends/linux/net/socket.hpp"

namespace meseta {

namespace asio = boost::asio;
namespace beast = boost::beast;
namespace http = boost::beast::http;

using boost::system::error_code;

namespace {

constexpr std::size_t kRecordMax = 64U << 20U;  // Bytes.
constexpr std::size_t kRedirectionsMax = 5;

// A connection with an event loop of its own.
class Wire {
 public:
  Wire(const Caller& caller, Duration timeout)
      : socket_(std::make_shared<Socket>(Socket::Native(io_), caller.tls)),
        authorization_(caller.authorization),
        timeout_(timeout) {}

  Result<void> ask(const std::string& address, const HttpRequest& from,
                   const HttpClient::NextPart& next) {
    std::optional<Result<void>> ready;
    socket_->connect(address, [&ready](const Result<void>& result) { ready = result; });
    const auto deadline = Socket::Clock::now() + std::chrono::nanoseconds(timeout_.ns);
    while (!ready && io_.run_one_until(deadline) > 0) continue;
    if (!ready) return refuse("timed out");
    if (!*ready) return *ready;
    http::request<http::string_body> request;
    request.method_string(from.method);
    request.target(from.query.empty() ? from.path : from.path + "?" + from.query);
    request.set(http::field::host, host_header(address));
    if (!authorization_.empty()) request.set(http::field::authorization, authorization_);
    for (const auto& [name, value] : from.headers) request.set(name, value);
    if (next) return send_parts(request, next);
    request.body() = from.body;
    request.prepare_payload();
    const error_code error = done([&](auto&& end) { http::async_write(*socket_, request, end); });
    if (error) return refuse(reason_of(error));
    return {};
  }

  void set_timeout(Duration timeout) { timeout_ = timeout; }
  [[nodiscard]] std::string reason_of(error_code error) const {
    if (error == http::error::partial_message) return "the server has closed the connection";
    return socket_->reason_of(error == http::error::end_of_stream ? asio::error::eof : error);
  }

  template <class Parser>
  error_code read_head(Parser& parser) {
    return done([&](auto&& end) { http::async_read_header(*socket_, buffer_, parser, end); });
  }
  // A part of the body, as much as there is room for.
  template <class Parser>
  error_code read_some(Parser& parser) {
    return done([&](auto&& end) { http::async_read_some(*socket_, buffer_, parser, end); });
  }

 private:
  Result<void> send_parts(http::request<http::string_body>& request,
                          const HttpClient::NextPart& next) {
    request.chunked(true);
    error_code ignored;  // A socket file has no delay.
    socket_->native().set_option(asio::ip::tcp::no_delay(true), ignored);
    http::request_serializer<http::string_body> head(request);
    error_code error = done([&](auto&& end) { http::async_write_header(*socket_, head, end); });
    for (bool last = false; !last && !error;) {
      const std::string part = next();
      last = part.empty();
      const std::string chunk =
          last ? beast::buffers_to_string(http::make_chunk_last())
               : beast::buffers_to_string(http::make_chunk(asio::buffer(part)));
      error = done([&](auto&& end) { asio::async_write(*socket_, asio::buffer(chunk), end); });
    }
    if (error) return refuse(reason_of(error));
    return {};
  }

  template <class Start>
  error_code done(Start&& start) {
    socket_->expires_after(timeout_);
    std::optional<error_code> result;
    start([&result](error_code error, std::size_t) { result = error; });
    run_until(result);
    return *result;
  }
  // The timer of the deadline may still be pending then.
  template <class Value>
  void run_until(const std::optional<Value>& known) {
    io_.restart();
    while (!known) io_.run_one();
  }

  asio::io_context io_;
  std::shared_ptr<Socket> socket_;
  std::string authorization_;
  Duration timeout_;  // Of each step.
  beast::flat_buffer buffer_;
};

template <class Message>
HttpHeaders headers_of(const Message& message) {
  HttpHeaders headers;
  for (const auto& field : message) headers.emplace_back(field.name_string(), field.value());
  return headers;
}

// An answer that is still being received.
class Records final : public RecordStream {
 public:
  Records(const Caller& caller, Duration timeout) : wire_(caller, timeout) {}

  void set_timeout(Duration timeout) { wire_.set_timeout(timeout); }

  Result<void> ask(const std::string& address, const HttpRequest& request,
                   const HttpClient::NextPart& next = {}) {
    if (auto asked = wire_.ask(address, request, next); !asked) return asked;
    parser_.body_limit(boost::none);
    if (const error_code error = wire_.read_head(parser_)) return refuse(wire_.reason_of(error));
    head_ = {.status = parser_.get().result_int(), .headers = headers_of(parser_.get())};
    return {};
  }
  [[nodiscard]] const HttpResponse& head() const override { return head_; }

  Result<std::string> next() override {
    for (;;) {
      auto record = take_record(unread_, kRecordMax);
      if (!record) return refuse("invalid record in the answer");
      if (*record) return **std::move(record);
      if (auto more = read_some(); !more) return tl::unexpected(more.error());
    }
  }

  // All that comes, of an answer that ends.
  std::string rest() {
    while (unread_.size() < kRecordMax && read_some()) continue;
    return std::move(unread_);
  }
  void read_body() { head_.body = rest(); }
  [[nodiscard]] bool whole() const override { return parser_.is_done(); }

 private:
  Result<void> read_some() {
    if (parser_.is_done()) return refuse("the stream has ended");
    std::array<char, 65'536> part{};
    parser_.get().body().data = part.data();
    parser_.get().body().size = part.size();
    const error_code error = wire_.read_some(parser_);
    unread_.append(part.data(), part.size() - parser_.get().body().size);
    if (error && error != http::error::need_buffer) return refuse(wire_.reason_of(error));
    return {};
  }

  Wire wire_;
  http::response_parser<http::buffer_body> parser_;
  HttpResponse head_;
  std::string unread_;
};

// The target of a redirect as masters write it, `//HOST:PORT/PATH`, without the slashes.
std::optional<std::string> redirection(const HttpResponse& head) {
  if (head.status != 307) return std::nullopt;
  for (const auto& [name, value] : head.headers) {
    if (beast::iequals(name, "Location") && value.starts_with("//")) return value.substr(2);
  }
  return std::nullopt;
}

// The answer of the server at `address`, or of the one that it redirects to.
Result<std::unique_ptr<Records>> follow(std::string address, HttpRequest request,
                                        const Caller& caller, Duration timeout) {
  for (std::size_t redirects = 0; redirects <= kRedirectionsMax; ++redirects) {
    auto answer = std::make_unique<Records>(caller, timeout);
    if (auto asked = answer->ask(address, request); !asked) {
      return refuse(address + ": " + asked.error().message);
    }
    const auto next = redirection(answer->head());
    if (!next) return answer;
    const std::size_t slash = std::min(next->find('/'), next->size());
    address = next->substr(0, slash);
    if (!is_address(address)) return refuse("redirected to '" + address + "': expected HOST:PORT");
    request.path = slash == next->size() ? "/" : next->substr(slash);  // With its query.
    request.query.clear();
  }
  return refuse(address + ": more than " + std::to_string(kRedirectionsMax) +
                " redirects: no master leads");
}

// The answer of the first server that can be reached.
Result<std::unique_ptr<Records>> ask_one(const std::vector<std::string>& addresses,
                                         const HttpRequest& request, const Caller& caller,
                                         Duration timeout) {
  std::string errors;
  for (const std::string& address : addresses) {
    auto answer = follow(address, request, caller, timeout);
    if (answer) return answer;
    errors += (errors.empty() ? "" : "; ") + answer.error().message;
  }
  return refuse(errors);
}

}  // namespace

Result<HttpClient> HttpClient::of(const std::string& addresses, Caller caller, Timeouts timeouts) {
  auto parsed = parse_addresses(addresses);
  if (!parsed) return tl::unexpected(parsed.error());
  HttpClient client;
  client.addresses_ = *std::move(parsed);
  client.caller_ = std::move(caller);
  client.timeouts_ = timeouts;
  return client;
}

Result<HttpResponse> HttpClient::ask(const HttpRequest& request) const {
  const auto answer = ask_one(addresses_, request, caller_, timeouts_.answer);
  if (!answer) return tl::unexpected(answer.error());
  HttpResponse response = (*answer)->head();
  response.body = (*answer)->rest();
  if (!(*answer)->whole())
    return refuse(addresses_.front() + ": the connection was lost before the end of the answer");
  return response;
}

Result<HttpResponse> HttpClient::upload(const HttpRequest& request, const NextPart& next) const {
  Records answer(caller_, days(365));
  if (auto asked = answer.ask(addresses_.front(), request, next); !asked) {
    return refuse(addresses_.front() + ": " + asked.error().message);
  }
  HttpResponse response = answer.head();
  response.body = answer.rest();
  return response;
}

Result<std::unique_ptr<RecordStream>> HttpClient::open(const HttpRequest& request) const {
  auto records = ask_one(addresses_, request, caller_, timeouts_.answer);
  if (!records) return tl::unexpected(records.error());
  if ((*records)->head().status != 200) (*records)->read_body();
  (*records)->set_timeout(timeouts_.record);
  return *std::move(records);
}

Result<std::unique_ptr<RecordStream>> HttpClient::listen(const HttpRequest& request) const {
  auto stream = open(request);
  if (stream && (*stream)->head().status != 200) return refuse((*stream)->head().body);
  return stream;
}

}  // namespace meseta
