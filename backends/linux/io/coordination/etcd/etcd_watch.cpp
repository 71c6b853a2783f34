#include "backends/linux/io/coordination/etcd/etcd_watch.hpp"

#include <boost/asio/post.hpp>
#include <chrono>
#include <string_view>

#include "backends/linux/io/net/address.hpp"

namespace meseta {

namespace {

constexpr std::size_t kEtcdEventBytesMax = 4U << 20U;
constexpr Duration kEtcdWatchAnswerMax = seconds(10);
// If a watch ends sooner than this after it was set, the owner is not notified. Otherwise the owner
// would immediately set the watch again, in a busy loop.
constexpr auto kEtcdWatchLifeMin = std::chrono::seconds(1);

}  // namespace

EtcdWatch::~EtcdWatch() {
  io_.stop();
  if (thread_.joinable()) thread_.join();
}

void EtcdWatch::set(const EtcdGateway::Route& route, const std::string& request) {
  std::call_once(started_, [this] {
    thread_ = std::thread([this, work = boost::asio::make_work_guard(io_)] { io_.run(); });
  });
  boost::asio::post(io_, [this, route, request] {
    if (connection_ && server_ == route.server) return;
    if (connection_) connection_->socket()->abort();
    server_ = route.server;
    request_ = etcd_request("watch", request, route.token);
    set_at_ = Socket::Clock::now();
    connection_ = std::make_shared<ClientConnection>(io_, Caller{.tls = tls_});
    connection_->socket()->connect(server_, then(&EtcdWatch::connected));
  });
}

ClientConnection::Done EtcdWatch::then(void (EtcdWatch::*step)()) {
  return [this, step, connection = connection_](const Result<void>& done) {
    if (connection != connection_) return;
    if (!done) return end();
    (this->*step)();
  };
}

void EtcdWatch::connected() {
  connection_->socket()->expires_after(kEtcdWatchAnswerMax);
  connection_->ask(host_header(server_), request_, then(&EtcdWatch::answered));
}

void EtcdWatch::answered() {
  if (connection_->head().status != 200) return end();
  connection_->socket()->expires_never();
  connection_->socket()->enable_keepalive();
  read();
}

// Handles the complete lines that have arrived, each of which is one JSON response, and then reads
// more. Searching the text for field names is safe, because keys and values are in base64 and
// cannot contain a quoted name.
void EtcdWatch::read() {
  std::string& body = connection_->body();
  const std::string_view lines(body.data(), body.rfind('\n') + 1);
  const auto has = [&](const char* name) { return lines.find(name) != std::string_view::npos; };
  if (has("\"events\":")) changed_();
  if (has("\"canceled\":") || has("\"error\":") || connection_->is_complete()) return end();
  body.erase(0, lines.size());
  if (body.size() > kEtcdEventBytesMax) return end();
  connection_->read_body(body.size() + 1, then(&EtcdWatch::read));
}

void EtcdWatch::end() {
  std::exchange(connection_, nullptr)->socket()->abort();
  if (Socket::Clock::now() - set_at_ >= kEtcdWatchLifeMin) changed_();
}

}  // namespace meseta
