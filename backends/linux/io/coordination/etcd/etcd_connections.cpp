#include "backends/linux/io/coordination/etcd/etcd_connections.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

#include "backends/linux/io/net/address.hpp"

namespace meseta {

namespace {

constexpr AnswerLimits kEtcdAnswerLimits{.body_bytes_max = 64U << 20U};
// The timeout of a response restarts each time the server has sent this many more bytes of the
// body.
constexpr std::size_t kEtcdProgressBytes = 256U << 10U;

Socket::Clock::time_point socket_time_in(Duration span) {
  return Socket::Clock::now() + std::chrono::nanoseconds(span.ns);
}

}  // namespace

// The header `Grpc-Metadata-Hasleader` makes a server that has lost its etcd leader refuse calls
// immediately and end its watches. The header `Accept` is needed because without it, etcd treats a
// call without a token as coming from the user named in etcd's own certificate.
HttpRequest etcd_request(const std::string& call, const std::string& json,
                         const std::string& token) {
  HttpRequest request{.method = "POST", .path = "/v3/" + call, .body = json};
  request.headers = {{"Content-Type", "application/json"},
                     {"Accept", "application/json"},
                     {"Grpc-Metadata-Hasleader", "true"}};
  if (!token.empty()) request.headers.emplace_back("Authorization", token);
  return request;
}

// One request to one server. Destroying the attempt before the answer has arrived closes the
// connection.
class EtcdConnections::Attempt : public std::enable_shared_from_this<Attempt> {
 public:
  Attempt(EtcdConnections& owner, std::size_t server, const HttpRequest& request,
          Duration silence_max)
      : address_(owner.access_.url.servers[server]),
        request_(request),
        silence_max_(silence_max),
        deadline_(socket_time_in(silence_max)),
        idle_(owner.idle_[server]),
        connection_(std::exchange(idle_, nullptr)),
        reused_(connection_ && !connection_->socket()->disconnected()) {
    if (reused_) return;
    connection_ = std::make_shared<ClientConnection>(owner.io_, Caller{.tls = owner.access_.tls},
                                                     kEtcdAnswerLimits);
  }
  Attempt(const Attempt&) = delete;
  Attempt& operator=(const Attempt&) = delete;
  ~Attempt() {
    if (connection_) connection_->socket()->abort();
  }

  void start() {
    if (reused_) return send();
    connection_->socket()->connect(address_, then(&Attempt::connected));
  }

  [[nodiscard]] std::optional<EtcdAnswer>& answer() { return answer_; }
  // Returns the time at which this attempt times out. The socket's own deadline is not used,
  // because it would not cover the DNS lookup.
  [[nodiscard]] Socket::Clock::time_point deadline() const { return deadline_; }
  // Returns true if the attempt failed on a reused connection. Such a failure does not show that
  // the server is down.
  [[nodiscard]] bool was_stale() const { return stale_; }

 private:
  ClientConnection::Done then(void (Attempt::*step)()) {
    return [weak = weak_from_this(), step](const Result<void>& done) {
      const auto self = weak.lock();
      if (!self) return;
      if (done) return (*self.*step)();
      self->stale_ = self->reused_;
      self->answer_ = no_etcd_answer(done.error().message);
    };
  }

  void connected() {
    boost::system::error_code ignored;
    connection_->socket()->native().set_option(boost::asio::ip::tcp::no_delay(true), ignored);
    connection_->socket()->expires_never();
    send();
  }

  void send() { connection_->ask(host_header(address_), request_, then(&Attempt::read)); }

  void read() {
    deadline_ = socket_time_in(silence_max_);
    if (!connection_->is_complete()) {
      return connection_->read_body(connection_->body().size() + kEtcdProgressBytes,
                                    then(&Attempt::read));
    }
    answer_ = etcd_answer(connection_->head().status, std::move(connection_->body()));
    if (connection_->reuse()) idle_ = std::move(connection_);
  }

  const std::string& address_;
  const HttpRequest& request_;
  const Duration silence_max_;
  Socket::Clock::time_point deadline_;
  std::shared_ptr<ClientConnection>& idle_;
  std::shared_ptr<ClientConnection> connection_;
  const bool reused_;
  bool stale_ = false;
  std::optional<EtcdAnswer> answer_;
};

// A Race runs the attempts of one call on several servers. As long as one server has neither
// answered nor failed, the servers that have failed are asked again, because they may have elected
// a leader in the meantime.
class EtcdConnections::Race {
 public:
  Race(EtcdConnections& owner, const HttpRequest& request, const Plan& plan)
      : owner_(owner), request_(request), plan_(plan) {
    const std::size_t servers = owner.idle_.size();
    for (std::size_t i = 0; i < (plan.head_start ? servers : 1); ++i) {
      lanes_.push_back({.server = (plan.first + i) % servers});
    }
    lanes_.front().due = {};
  }

  Reply run() {
    for (;;) {
      auto wake = kNever;
      for (Lane& lane : lanes_) {
        if (auto answer = advance(lane)) return {lane.server, *std::move(answer)};
        wake = std::min(wake, lane.attempt ? lane.attempt->deadline() : lane.due);
      }
      const auto hopeful = [](const Lane& lane) { return lane.error.empty(); };
      if (std::none_of(lanes_.begin(), lanes_.end(), hopeful)) return failure();
      owner_.io_.restart();
      owner_.io_.run_one_until(wake);
      owner_.io_.poll();
    }
  }

 private:
  static constexpr auto kNever = Socket::Clock::time_point::max();

  struct Lane {
    std::size_t server = 0;
    // The time at which the next attempt on this server starts.
    Socket::Clock::time_point due = kNever;
    std::shared_ptr<Attempt> attempt;
    std::string error;
  };

  [[nodiscard]] Socket::Clock::time_point after_head_start() const {
    return socket_time_in(plan_.head_start.value_or(Duration{}));
  }

  void start_next_by(Lane& lane, Socket::Clock::time_point due) {
    if (&lane == &lanes_.back()) return;
    if (Lane& next = *std::next(&lane); next.error.empty()) next.due = std::min(next.due, due);
  }

  void start(Lane& lane) {
    lane.attempt = std::make_shared<Attempt>(owner_, lane.server, request_, plan_.silence_max);
    lane.attempt->start();
    start_next_by(lane, after_head_start());
  }

  // Starts the lane's attempt when it is due, and handles the result of a finished attempt. Returns
  // the answer if it completes the call, and nothing if the race must continue.
  std::optional<EtcdAnswer> advance(Lane& lane) {
    const auto now = Socket::Clock::now();
    if (lane.attempt ? lane.attempt->was_stale() && plan_.head_start : now >= lane.due) start(lane);
    if (!lane.attempt || (!lane.attempt->answer() && now < lane.attempt->deadline())) return {};
    EtcdAnswer answer = std::move(lane.attempt->answer()).value_or(no_etcd_answer("timed out"));
    lane.attempt = nullptr;
    if (answer || answer.error().kind != EtcdFailure::Kind::Unavailable) return answer;
    lane.error = owner_.access_.url.servers[lane.server] + ": " + answer.error().message;
    answered_ = answered_ || answer.error().answered;
    lane.due = after_head_start();
    start_next_by(lane, now);
    return {};
  }

  // Combines the errors of all servers into one reply. The errors are listed in the order of the
  // URL, so that the same problem always gives the same message.
  Reply failure() {
    std::sort(lanes_.begin(), lanes_.end(),
              [](const Lane& a, const Lane& b) { return a.server < b.server; });
    EtcdFailure all{.answered = answered_};
    for (const Lane& lane : lanes_) all.message += (all.message.empty() ? "" : "; ") + lane.error;
    return {(plan_.first + 1) % owner_.idle_.size(), std::unexpected(std::move(all))};
  }

  EtcdConnections& owner_;
  const HttpRequest& request_;
  const Plan& plan_;
  std::vector<Lane> lanes_;
  bool answered_ = false;
};

EtcdConnections::Reply EtcdConnections::ask(const HttpRequest& request, const Plan& plan) {
  return Race(*this, request, plan).run();
}

}  // namespace meseta
