#include "backends/linux/io/net/http_server.hpp"

#include <fcntl.h>
#include <netinet/tcp.h>

#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <chrono>
#include <thread>

#include "backends/linux/io/net/http_connection.hpp"
#include "backends/linux/io/net/request_reader.hpp"
#include "backends/linux/io/net/socket.hpp"
#include "backends/linux/io/net/socket_file.hpp"
#include "engine/base/try.hpp"

namespace meseta {

namespace asio = boost::asio;

using boost::system::error_code;

namespace {

constexpr Duration kAcceptPause = milliseconds(100);
constexpr std::chrono::milliseconds kBindPause(10);
constexpr int kBindPauses = 200;

// Enables TCP keepalive, so that the kernel probes a silent client and closes the connection if the
// client's machine is gone.
void enable_keepalive(int socket) {
  const auto set = [&](int level, int name, int value) {
    setsockopt(socket, level, name, &value, sizeof value);
  };
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 60);  // The idle time and the interval are in seconds.
  set(IPPROTO_TCP, TCP_KEEPINTVL, 15);
  set(IPPROTO_TCP, TCP_KEEPCNT, 4);
}

bool report_if_full(bool has_room, const SharedLimits& shared) {
  if (!has_room) shared.reached(ServerLimit::Lasting);
  return has_room;
}

}  // namespace

struct HttpServer::Listener {
  Listener(Reactor& event_reactor, HttpService http_service)
      : reactor(event_reactor),
        at_port(event_reactor.io()),
        at_file(event_reactor.io()),
        service(std::move(http_service)) {}

  ~Listener() {
    service.shared->reached = [](ServerLimit) {};  // Connections can outlive the server.
    error_code ignored;
    at_file.close(ignored);
    if (!file.empty()) remove_dead_socket(file);
  }

  template <class Protocol>
  using Acceptor = asio::basic_socket_acceptor<Protocol, Socket::executor_type>;

  template <class Protocol>
  void accept(Acceptor<Protocol>& acceptor, const std::shared_ptr<const Tls>& tls) {
    using Accepted = asio::basic_stream_socket<Protocol, Socket::executor_type>;
    acceptor.async_accept([this, &acceptor, tls](error_code error, Accepted socket) {
      if (error == asio::error::operation_aborted) return;
      const auto go_on = [this, &acceptor, tls] {
        if (acceptor.is_open()) accept(acceptor, tls);
      };
      // After an error, accepting pauses briefly. If too many files are open, an immediate retry
      // would also fail.
      if (error == asio::error::no_descriptors ||
          error == boost::system::errc::too_many_files_open_in_system)
        service.shared->reached(ServerLimit::Files);
      if (error) return reactor.after(kAcceptPause, go_on);
      enable_keepalive(socket.native_handle());
      serve(std::move(socket), tls);
      go_on();
    });
  }

  void serve(Socket::Native accepted, const std::shared_ptr<const Tls>& tls) {
    // The pool counts the connection until its socket is destroyed, even after an upgrade.
    const std::shared_ptr<ConnectionPool> pool(service.shared, &service.shared->connections);
    const std::shared_ptr<Socket> socket(
        new Socket(std::move(accepted), tls),
        [counted = ConnectionPool::count(pool)](Socket* one) { delete one; });
    serve_http(reactor, socket, service);
  }

  Reactor& reactor;
  Acceptor<asio::ip::tcp> at_port;
  Acceptor<asio::local::stream_protocol> at_file;
  std::string file;  // The path of the Unix domain socket. Empty if the server has none.
  HttpService service;
};

HttpServer::HttpServer(Reactor& reactor, Handler handler, Limits limits, Admit admit)
    : listener_(std::make_unique<Listener>(
          reactor, HttpService{.handler = std::move(handler),
                               .admit = std::move(admit),
                               .limits = limits,
                               .shared = std::make_shared<SharedLimits>(limits)})) {}

HttpServer::~HttpServer() = default;

Result<std::uint16_t> HttpServer::listen(const std::string& ip, std::uint16_t port,
                                         const std::shared_ptr<const Tls>& tls) {
  error_code error;
  const auto address = asio::ip::make_address(ip, error);
  if (error) return refuse("'" + ip + "': expected an IP address, as in 127.0.0.1");
  const asio::ip::tcp::endpoint endpoint(address, port);
  auto& acceptor = listener_->at_port;
  if (!acceptor.is_open()) acceptor.open(endpoint.protocol(), error);
  if (!error) acceptor.set_option(asio::socket_base::reuse_address(true), error);
  if (!error) acceptor.bind(endpoint, error);
  // Retry for a while, because a killed process may have left a child that holds the port until it
  // calls exec.
  for (int i = 0; error == asio::error::address_in_use && i < kBindPauses; ++i) {
    std::this_thread::sleep_for(kBindPause);
    acceptor.bind(endpoint, error);
  }
  if (!error) acceptor.listen(asio::socket_base::max_listen_connections, error);
  if (error) return refuse(ip + ":" + std::to_string(port) + ": " + error.message());
  fcntl(acceptor.native_handle(), F_SETFD, FD_CLOEXEC);
  listener_->accept(acceptor, tls);
  return acceptor.local_endpoint().port();
}

void HttpServer::take_port(HttpServer& other) {
  auto& from = other.listener_->at_port;
  const auto protocol = from.local_endpoint().protocol();
  listener_->at_port.assign(protocol, from.release());
  listener_->accept(listener_->at_port, nullptr);
}

void HttpServer::close_port() {
  error_code ignored;
  listener_->at_port.close(ignored);
}

Result<std::uint16_t> HttpServer::listen_on_loopback() {
  error_code error;
  listener_->at_port.open(asio::ip::tcp::v4(), error);
  const bool tied = !error && setsockopt(listener_->at_port.native_handle(), SOL_SOCKET,
                                         SO_BINDTODEVICE, "lo", sizeof "lo") == 0;
  return listen(tied ? "0.0.0.0" : "127.0.0.1", 0);
}

Result<void> HttpServer::listen_at(const std::string& path) {
  const auto socket = meseta::listen_at(path);
  TRY(socket);
  listener_->file = path;
  error_code error;
  listener_->at_file.assign({}, *socket, error);
  if (error) return refuse(path + ": " + error.message());
  listener_->accept(listener_->at_file, nullptr);
  return {};
}

void HttpServer::on_limit(std::function<void(ServerLimit)> reached) {
  listener_->service.shared->reached = std::move(reached);
}

bool HttpServer::admits_session(std::size_t observers, bool replaces) {
  const SharedLimits& shared = *listener_->service.shared;
  return report_if_full(shared.connections.has_room_for_session(observers, replaces), shared);
}

bool HttpServer::admits_observer(std::size_t coming) {
  const SharedLimits& shared = *listener_->service.shared;
  return report_if_full(shared.connections.has_room_for_observer(coming), shared);
}

std::size_t HttpServer::connections() const {
  return listener_->service.shared->connections.connections();
}

std::size_t HttpServer::connections_max() const { return listener_->service.limits.connections; }

}  // namespace meseta
