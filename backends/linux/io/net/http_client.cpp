#include "backends/linux/io/net/http_client.hpp"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <chrono>
#include <optional>
#include <utility>

#include "api/record_io.hpp"
#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/client_connection.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace {

constexpr const char* kConnectionLost = "the connection was lost before the response was complete";

constexpr std::size_t kRedirectionsMax = 5;
constexpr std::chrono::seconds kSilenceBeforeCheck(2);

// Records sends one request and receives its response. It runs its own event loop.
class Records final : public RecordStream {
 public:
  Records(const Caller& caller, Duration timeout, HttpClient::IsReplaced is_replaced = {})
      : connection_(std::make_shared<ClientConnection>(io_, caller)),
        timeout_(timeout),
        is_replaced_(std::move(is_replaced)) {}

  void set_timeout(Duration timeout) override { timeout_ = timeout; }
  void set_bytes_max(std::size_t most) { bytes_max_ = most; }
  void interrupt() override {
    boost::asio::post(io_, [this] { connection_->socket()->abort(); });
  }
  [[nodiscard]] const std::string& address() const override { return address_; }

  Result<void> ask(const std::string& address, const HttpRequest& request,
                   const HttpClient::NextPart& next = {}) {
    address_ = address;
    const auto send = [&](const Done& done) {
      connection_->send(host_header(address), request, next != nullptr, done);
    };
    auto asked = connect(address).and_then([&] { return wait_for(send); });
    const auto read_head = [&](const Done& done) { connection_->read_head(done); };
    if (asked) asked = next ? send_until_answered(next) : wait_for(read_head);
    if (asked) head_ = connection_->head();
    return asked;
  }
  [[nodiscard]] const HttpResponse& head() const override { return head_; }
  [[nodiscard]] std::optional<std::string> redirection() const {
    return connection_->redirection();
  }

  Result<std::string> next() override {
    for (;;) {
      auto record = api::take_record(connection_->body(), bytes_max_);
      if (!record) return refuse("invalid record in the response");
      if (*record) return **std::move(record);
      TRY(read_some());
    }
  }

  // Reads the rest of a finite response and returns the body. Stops early on an error, or when the
  // body reaches `bytes_max_`.
  std::string read_rest() {
    while (connection_->body().size() < bytes_max_ && read_some()) continue;
    return std::move(connection_->body());
  }
  ErrorOr<void> stream_body(const HttpClient::TakePart& take) {
    while (!is_complete()) {
      if (const auto read = read_some(); !read) {
        return refuse_as(ErrorKind::Interrupted,
                         address_ + ": " + kConnectionLost + ": " + read.error().message);
      }
      const std::string part = std::exchange(connection_->body(), {});
      if (!part.empty()) TRY(take(part));
    }
    return {};
  }
  void read_body() { head_.body = read_rest(); }
  [[nodiscard]] bool is_complete() const override { return connection_->is_complete(); }

 private:
  using Done = ClientConnection::Done;

  // Connects to `address`. The timeout is enforced here, because the socket's deadline does not
  // cover the DNS lookup.
  Result<void> connect(const std::string& address) {
    std::optional<Result<void>> ready;
    connection_->socket()->connect(address, [&](const Result<void>& result) { ready = result; });
    const auto deadline = Socket::Clock::now() + std::chrono::nanoseconds(timeout_.ns);
    TRY(watch(ready, deadline));
    while (!ready && io_.run_one_until(deadline) > 0) continue;
    return ready.value_or(refuse("timed out"));
  }

  // Sends the body in chunks, and reads the response head at the same time. A server that has
  // refused the request may stop reading the body, or close the connection.
  Result<void> send_until_answered(const HttpClient::NextPart& next) {
    // Setting TCP_NODELAY fails on a Unix domain socket, which does not need it.
    boost::system::error_code ignored;
    connection_->socket()->native().set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    connection_->socket()->enable_keepalive();
    connection_->read_head([this](const Result<void>& head) { answered_ = head; });
    io_.restart();
    for (bool more = true; more && !answered_;) {
      const std::string part = next();
      sent_.reset();
      connection_->send_chunk(part, [this](const Result<void>& sent) { sent_ = sent.has_value(); });
      while (!sent_ && !answered_) io_.run_one();
      more = !part.empty() && sent_.value_or(false);
    }
    while (!answered_) io_.run_one();
    return *answered_;
  }

  Result<void> read_some() {
    if (is_complete()) return refuse("the stream has ended");
    const std::size_t more = connection_->body().size() + 1;
    return wait_for([&](const Done& done) { connection_->read_body(more, done); });
  }

  // Runs `step` and waits for its result for at most `timeout_`. The socket's deadline is not used,
  // because after this process has been paused, that deadline could fire before data that has
  // already arrived is read.
  Result<void> wait_for(const std::function<void(const Done&)>& step) {
    connection_->socket()->expires_never();
    const auto deadline = Socket::Clock::now() + std::chrono::nanoseconds(timeout_.ns);
    std::optional<Result<void>> result;
    step([&result](const Result<void>& outcome) { result = outcome; });
    io_.restart();
    Result<void> watched = watch(result, deadline);
    while (watched && !result && io_.run_one_until(deadline) > 0) continue;
    if (watched && !result) io_.poll();
    if (watched && !result) watched = refuse("timed out");
    if (!watched) connection_->socket()->abort();
    while (!result) io_.run_one();
    return watched ? *result : watched;
  }

  // If `is_replaced_` is set, waits until `result` has a value or `deadline` passes, and returns an
  // error if another master takes over from the silent one. Otherwise returns immediately.
  Result<void> watch(const std::optional<Result<void>>& result,
                     Socket::Clock::time_point deadline) {
    while (is_replaced_ && !result) {
      const auto doubt = std::min(deadline, Socket::Clock::now() + kSilenceBeforeCheck);
      if (io_.run_one_until(doubt) > 0) continue;
      if (doubt == deadline) break;
      if (!is_replaced_(address_)) continue;
      io_.poll();
      if (!result)
        return refuse("the master is not answering, and another master is now the leader");
    }
    return {};
  }

  boost::asio::io_context io_;
  std::shared_ptr<ClientConnection> connection_;
  Duration timeout_;  // The timeout of each step, such as connecting or one read.
  HttpClient::IsReplaced is_replaced_;
  std::size_t bytes_max_ = HttpClient::kBytesMax;
  std::string address_;
  HttpResponse head_;
  // The outcomes of an upload's last write and of reading its response head. They are members
  // because a write can still be in progress after the response has arrived.
  std::optional<bool> sent_;
  std::optional<Result<void>> answered_;
};

// Sends `request` to `address`, follows redirects, and returns the response of the last server.
ErrorOr<std::unique_ptr<Records>> ask_with_redirects(std::string address, HttpRequest request,
                                                     const Caller& caller, Duration timeout,
                                                     const HttpClient::IsReplaced& is_replaced) {
  for (std::size_t redirects = 0; redirects <= kRedirectionsMax; ++redirects) {
    auto answer = std::make_unique<Records>(caller, timeout, is_replaced);
    if (auto asked = answer->ask(address, request); !asked) {
      return refuse_as(redirects == 0 ? ErrorKind::Other : ErrorKind::Misdirected,
                       address + ": " + asked.error().message);
    }
    const auto next = answer->redirection();
    if (!next) return answer;
    const std::size_t slash = std::min(next->find('/'), next->size());
    address = next->substr(0, slash);
    if (!is_address(address))
      return refuse_as(ErrorKind::Misdirected,
                       "redirected to '" + address + "': expected HOST:PORT");
    // The path from the redirect already includes the query.
    request.path = slash == next->size() ? "/" : next->substr(slash);
    request.query.clear();
  }
  return refuse_as(ErrorKind::Misdirected, address + ": more than " +
                                               std::to_string(kRedirectionsMax) +
                                               " redirects: no master is the leader");
}

// Tries `addresses` in order, and returns the response of the first server that can be reached.
ErrorOr<std::unique_ptr<Records>> ask_first_reachable(const std::vector<std::string>& addresses,
                                                      const HttpRequest& request,
                                                      const Caller& caller, Duration timeout,
                                                      const HttpClient::IsReplaced& is_replaced) {
  std::string errors;
  for (const std::string& address : addresses) {
    auto answer = ask_with_redirects(address, request, caller, timeout, is_replaced);
    if (answer || addresses.size() == 1) return answer;
    errors += (errors.empty() ? "" : "; ") + answer.error().message;
  }
  return refuse(errors);
}

}  // namespace

Result<HttpClient> HttpClient::create(const std::string& addresses, Caller caller,
                                      Timeouts timeouts) {
  auto parsed = parse_addresses(addresses);
  TRY(parsed);
  HttpClient client;
  client.addresses_ = *std::move(parsed);
  client.caller_ = std::move(caller);
  client.timeouts_ = timeouts;
  return client;
}

ErrorOr<HttpResponse> HttpClient::ask(const HttpRequest& request) const {
  const auto answer =
      ask_first_reachable(addresses_, request, caller_, timeouts_.answer, is_replaced_);
  TRY(answer);
  HttpResponse response = (*answer)->head();
  (*answer)->set_bytes_max(bytes_max_);
  response.body = (*answer)->read_rest();
  if ((*answer)->is_complete()) return response;
  if (response.body.size() < bytes_max_)
    return refuse_as(ErrorKind::Interrupted, addresses_.front() + ": " + kConnectionLost);
  return refuse_as(ErrorKind::TooLarge, addresses_.front() +
                                            ": the response exceeds this client's limit of " +
                                            std::to_string(bytes_max_) + " bytes");
}

Result<HttpResponse> HttpClient::upload(const HttpRequest& request, const NextPart& next) const {
  Records answer(caller_, days(365));
  if (auto asked = answer.ask(addresses_.front(), request, next); !asked) {
    return refuse(addresses_.front() + ": " + asked.error().message);
  }
  HttpResponse response = answer.head();
  response.body = answer.read_rest();
  return response;
}

ErrorOr<HttpResponse> HttpClient::download(const HttpRequest& request, const TakePart& take) const {
  const auto asked =
      ask_first_reachable(addresses_, request, caller_, timeouts_.answer, is_replaced_);
  TRY(asked);
  Records& answer = **asked;
  answer.set_timeout(timeouts_.record);
  if (answer.head().status == 200) {
    TRY(answer.stream_body(take));
  } else {
    answer.read_body();
  }
  return answer.head();
}

ErrorOr<std::unique_ptr<RecordStream>> HttpClient::open(const HttpRequest& request) const {
  auto records = ask_first_reachable(addresses_, request, caller_, timeouts_.answer, is_replaced_);
  TRY(records);
  if ((*records)->head().status != 200) (*records)->read_body();
  (*records)->set_timeout(timeouts_.record);
  (*records)->set_bytes_max(bytes_max_);
  return *std::move(records);
}

Result<std::unique_ptr<RecordStream>> HttpClient::subscribe(const HttpRequest& request) const {
  auto stream = open(request);
  if (stream && (*stream)->head().status != 200) return refuse((*stream)->head().body);
  return stream;
}

}  // namespace meseta
