#include "backends/linux/io/net/socket.hpp"

#include <fcntl.h>
#include <poll.h>

#include <algorithm>
#include <boost/asio/connect.hpp>
#include <boost/asio/local/stream_protocol.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/error.hpp>
#include <cstring>
#include <initializer_list>

#include "backends/linux/io/net/address.hpp"
#include "backends/linux/io/net/tls_stream.hpp"

namespace meseta {

namespace asio = boost::asio;

using asio::ip::tcp;
using boost::system::error_code;

namespace {

constexpr Duration kConnectMax = seconds(10);
constexpr Duration kHandshakeMax = seconds(30);
constexpr Duration kShutdownMax = seconds(2);

std::chrono::nanoseconds span_of(Duration span) { return std::chrono::nanoseconds(span.ns); }

bool is_tls_error(error_code error, std::initializer_list<int> reasons) {
  return error.category() == asio::error::get_ssl_category() &&
         std::find(reasons.begin(), reasons.end(),
                   ERR_GET_REASON(static_cast<unsigned long>(error.value()))) != reasons.end();
}

// Sets FD_CLOEXEC, which Asio does not do. Without it, a child process would keep the connection
// alive.
void close_on_exec(Socket::Native& socket) {
  if (socket.is_open()) fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
}

}  // namespace

Socket::Socket(Native socket, std::shared_ptr<const Tls> tls)
    : socket_(std::move(socket)),
      tls_(std::move(tls)),
      tls_stream_(tls_ ? std::make_unique<TlsStream>(socket_, tls_->context()->native_handle())
                       : nullptr),
      resolver_(socket_.get_executor()),
      shutdown_timer_(socket_.get_executor()),
      deadline_timer_(socket_.get_executor()) {
  if (tls_ && tls_->options().certificate.empty()) SSL_certs_clear(tls_stream_->native_handle());
}

Socket::~Socket() = default;

void Socket::expires_after(Duration span) {
  deadline_ = Clock::now() + span_of(span);
  if (!deadline_armed_ || deadline_ < deadline_timer_.expiry()) arm_deadline();
}

void Socket::arm_deadline() {
  deadline_armed_ = true;
  deadline_timer_.expires_at(deadline_);
  deadline_timer_.async_wait([weak = weak_from_this()](error_code error) {
    const auto self = weak.lock();
    if (error || !self) return;
    self->deadline_armed_ = false;
    if (self->deadline_ == Clock::time_point::max()) return;
    if (Clock::now() < self->deadline_) return self->arm_deadline();
    self->expired_ = true;
    self->abort();
  });
}

std::string Socket::reason_of(error_code error) const {
  if (expired_) return "timed out";
  if (error != asio::error::eof) return error.message();
  const std::string closed = "the server has closed the connection";
  return tls_ || host_.empty() ? closed : closed + "; if it uses TLS, add --ssl-enabled";
}

ErrorKind Socket::error_kind() const {
  if (expired_) return ErrorKind::TimedOut;
  return connection_refused_ ? ErrorKind::ConnectionRefused : ErrorKind::Other;
}

void Socket::connect(const std::string& address, Ready ready) {
  if (const std::string path = socket_path(address); !path.empty()) {
    tls_stream_ = nullptr;
    return connect_to({asio::local::stream_protocol::endpoint(path)}, std::move(ready));
  }
  const std::size_t colon = address.rfind(':');
  host_ = address.substr(0, colon);
  resolver_.async_resolve(host_, address.substr(colon + 1),
                          [self = shared_from_this(), ready = std::move(ready)](
                              error_code error, const tcp::resolver::results_type& endpoints) {
                            if (error) return ready(refuse(error.message()));
                            if (self->closing_) return ready(refuse("closed"));
                            std::vector<Protocol::endpoint> ends;
                            for (const auto& found : endpoints) ends.emplace_back(found.endpoint());
                            self->connect_to(ends, ready);
                          });
}

void Socket::connect_to_loopback(bool ipv6, std::uint16_t port, Ready ready) {
  const tcp::endpoint end = ipv6 ? tcp::endpoint(asio::ip::address_v6::loopback(), port)
                                 : tcp::endpoint(asio::ip::address_v4::loopback(), port);
  host_ = end.address().to_string();
  connect_to({end}, std::move(ready));
}

void Socket::connect_to_ipv4(std::uint32_t ip, std::uint16_t port, Ready ready) {
  const tcp::endpoint end(asio::ip::address_v4(ip), port);
  host_ = end.address().to_string();
  connect_to({end}, std::move(ready));
}

void Socket::connect_to(const std::vector<Protocol::endpoint>& endpoints, Ready ready) {
  expires_after(kConnectMax);
  asio::async_connect(socket_, endpoints,
                      [self = shared_from_this(), ready = std::move(ready)](
                          error_code error, const Protocol::endpoint&) {
                        self->connection_refused_ = error == asio::error::connection_refused;
                        if (error) return ready(refuse(self->reason_of(error)));
                        // Asio opens a new descriptor for each endpoint that it tries.
                        close_on_exec(self->socket_);
                        if (!self->tls_stream_) return ready({});
                        self->verify_host();
                        self->handshake(true, ready);
                      });
  close_on_exec(socket_);
}

void Socket::verify_host() {
  SSL* const native = tls_stream_->native_handle();
  if (const std::string& name = tls_->options().server_name; !name.empty()) {
    SSL_set1_host(native, name.c_str());
  } else if (X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(native), host_.c_str()) != 1) {
    SSL_set1_host(native, host_.c_str());
    // Send the host name (SNI), because the server may have a different certificate for each name.
    SSL_set_tlsext_host_name(native, host_.c_str());
  }
  if (tls_->options().verify_server) SSL_set_verify(native, SSL_VERIFY_PEER, nullptr);
}

void Socket::accept(Ready ready) {
  if (!tls_stream_) return ready({});
  // Skip the handshake if the client gave up while it waited in the accept queue. Otherwise such
  // useless handshakes would keep a busy server busy.
  if (disconnected()) return ready(refuse("the client has disconnected"));
  if (tls_->options().require_client) {
    SSL_set_verify(tls_stream_->native_handle(), SSL_VERIFY_PEER | SSL_VERIFY_FAIL_IF_NO_PEER_CERT,
                   nullptr);
  }
  handshake(false, std::move(ready));
}

void Socket::handshake(bool client, Ready ready) {
  expires_after(kHandshakeMax);
  tls_stream_->handshake(
      client, [self = shared_from_this(), ready = std::move(ready)](error_code error, std::size_t) {
        if (!error) return ready({});
        self->peer_speaks_http_ = is_tls_error(error, {SSL_R_HTTP_REQUEST});
        if (is_tls_error(error, {SSL_R_WRONG_VERSION_NUMBER, SSL_R_PACKET_LENGTH_TOO_LONG})) {
          return ready(refuse("TLS: the other side does not use TLS"));
        }
        const long found = SSL_get_verify_result(self->tls_stream_->native_handle());
        const std::string why = found == X509_V_OK ? "" : X509_verify_cert_error_string(found);
        ready(refuse("TLS: " + (why.empty() ? self->reason_of(error) : why)));
      });
}

void Socket::read_some(const Parts<asio::mutable_buffer>& parts, Done done) {
  if (secure()) return tls_stream_->read_some(parts.front(), std::move(done));
  socket_.async_read_some(parts, std::move(done));
}

void Socket::write_some(const Parts<asio::const_buffer>& parts, Done done) {
  if (secure()) return tls_stream_->write_some(parts, std::move(done));
  socket_.async_write_some(parts, std::move(done));
}

Socket::Ends Socket::ends() {
  error_code error;
  const Protocol::endpoint own = socket_.local_endpoint(error);
  if (error) return {};
  if (own.data()->sa_family == AF_UNIX) return {.local = true, .socket_file = true};
  Protocol::endpoint peer = socket_.remote_endpoint(error);
  // The peer has reset the connection, but the data that it sent can still be read, so its address
  // is still needed.
  if (error) {
    peer = own;
    auto size = static_cast<socklen_t>(peer.size());
    if (getsockopt(socket_.native_handle(), SOL_SOCKET, SO_PEERNAME, peer.data(), &size) != 0)
      return {};
  }
  const auto address_of = [](const Protocol::endpoint& end) {
    tcp::endpoint known;
    known.resize(end.size());
    std::memcpy(known.data(), end.data(), end.size());
    return known.address();
  };
  const asio::ip::address address = address_of(peer);
  // A client on this machine gets the destination address as its source address, unless it chose
  // another address itself.
  const bool local = address.is_loopback() || address == address_of(own);
  if (!address.is_v4()) return {.local = local};
  return {.local = local,
          .own_ip = address_of(own).to_v4().to_uint(),
          .peer_ip = address.to_v4().to_uint()};
}

void Socket::close() {
  if (std::exchange(closing_, true)) return;
  if (!secure() || SSL_is_init_finished(tls_stream_->native_handle()) == 0) return abort();
  // Send the TLS shutdown message, because without it the peer would assume that data was lost.
  shutdown_timer_.expires_after(span_of(kShutdownMax));
  shutdown_timer_.async_wait([self = shared_from_this()](error_code) { self->abort(); });
  tls_stream_->shut_down(
      [self = shared_from_this()](error_code, std::size_t) { self->shutdown_timer_.cancel(); });
}

void Socket::enable_keepalive() {
  const auto set = [this](int level, int name, int value) {
    setsockopt(socket_.native_handle(), level, name, &value, sizeof value);
  };
  set(SOL_SOCKET, SO_KEEPALIVE, 1);
  set(IPPROTO_TCP, TCP_KEEPIDLE, 60);
  set(IPPROTO_TCP, TCP_KEEPINTVL, 10);
  set(IPPROTO_TCP, TCP_KEEPCNT, 6);
}

void Socket::end_sending() {
  error_code ignored;
  if (!secure()) socket_.shutdown(asio::socket_base::shutdown_send, ignored);
}

bool Socket::disconnected() {
  if (!socket_.is_open()) return true;
  pollfd state{.fd = socket_.native_handle(), .events = POLLRDHUP, .revents = 0};
  return ::poll(&state, 1, 0) != 0;
}

void Socket::abort() {
  deadline_timer_.cancel();
  error_code ignored;
  socket_.shutdown(asio::socket_base::shutdown_both, ignored);
  socket_.close(ignored);
}

}  // namespace meseta
