#include "backends/linux/io/net/request_pipeline.hpp"

#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <optional>
#include <utility>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/client_connection.hpp"
#include "engine/base/try.hpp"

namespace meseta {

class RequestPipeline::Connection {
 public:
  explicit Connection(Options options) : options_(std::move(options)) {}

  Outcome ask(std::span<const std::string> bodies) {
    Outcome outcome;
    outcome.answers.reserve(bodies.size());
    Result<void> done = connect();
    if (done) {
      done = exchange(bodies, outcome.answers);
      outcome.may_be_handled = !done;
    }
    if (!done) outcome.error = options_.address + ": " + done.error().message;
    return outcome;
  }

  void interrupt() {
    interrupted_ = true;
    boost::asio::post(io_, [this] {
      if (connection_) connection_->socket()->abort();
    });
  }

 private:
  static constexpr std::size_t kAnswerBytesMax = 1U << 20U;

  Result<void> connect() {
    if (interrupted_) return refuse("closed");
    if (connection_ && !connection_->socket()->disconnected()) return {};
    connection_ = std::make_shared<ClientConnection>(io_, options_.caller);
    Socket& socket = *connection_->socket();
    std::optional<Result<void>> ready;
    socket.connect(options_.address, [&](const Result<void>& result) { ready = result; });
    while (!ready) io_.run_one();
    if (interrupted_) ready = refuse("closed");
    if (!*ready) socket.abort();
    TRY(*ready);
    // Setting TCP_NODELAY fails on a Unix domain socket, which does not need it.
    boost::system::error_code ignored;
    socket.native().set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    // Keepalive probes keep a firewall from dropping the connection while it is idle.
    socket.enable_keepalive();
    return {};
  }

  // Sends the requests and appends their responses to `answers`. Returns early if a response closes
  // the connection, in which case the server has not read any later request.
  Result<void> exchange(std::span<const std::string> bodies, std::vector<HttpResponse>& answers) {
    // The result of the write is ignored, because if the write fails, reading fails too.
    bool written = false;
    connection_->send_each(host_header(options_.address), options_.request, bodies,
                           [&](const Result<void>&) { written = true; });
    answers_ = &answers;
    missing_ = bodies.size();
    read_.reset();
    read_answer();
    while (!read_ || !written) io_.run_one();
    connection_->socket()->expires_never();
    return *read_;
  }

  void read_answer() {
    while (connection_->take_short_answer()) {
      if (!take({})) return;
    }
    connection_->socket()->expires_after(options_.timeout);
    connection_->read_head([this](const Result<void>& head) {
      if (!head) return abort(head);
      connection_->read_body(kAnswerBytesMax, [this](const Result<void>& body) {
        if (take(body)) read_answer();
      });
    });
  }

  // Records the response that has just been read, or its error. Returns true if another response
  // should be read.
  bool take(const Result<void>& body) {
    if (!body || !connection_->is_complete()) {
      abort(body ? refuse("a response is too long") : body);
      return false;
    }
    answers_->push_back(
        {.status = connection_->status(), .body = std::exchange(connection_->body(), {})});
    if (--missing_ == 0) read_.emplace();
    if (!connection_->next_answer()) abort({});
    return !read_;
  }

  void abort(const Result<void>& result) {
    connection_->socket()->abort();
    read_ = result;
  }

  const Options options_;
  boost::asio::io_context io_;
  boost::asio::executor_work_guard<Socket::executor_type> work_guard_{io_.get_executor()};
  std::shared_ptr<ClientConnection> connection_;
  std::atomic<bool> interrupted_ = false;
  // `answers_`, `missing_` and `read_` hold the state of the current exchange().
  std::vector<HttpResponse>* answers_ = nullptr;
  std::size_t missing_ = 0;
  std::optional<Result<void>> read_;
};

RequestPipeline::RequestPipeline(Options options)
    : impl_(std::make_unique<Connection>(std::move(options))) {}

RequestPipeline::~RequestPipeline() = default;

RequestPipeline::Outcome RequestPipeline::ask(std::span<const std::string> bodies) {
  return impl_->ask(bodies);
}

void RequestPipeline::interrupt() { impl_->interrupt(); }

}  // namespace meseta
