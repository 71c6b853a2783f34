#include "backends/linux/net/port_check.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/http.hpp>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/net/socket.hpp"
#include "backends/linux/os/network_namespace.hpp"

namespace meseta {

namespace asio = boost::asio;
namespace http = boost::beast::http;

using boost::system::error_code;

namespace {

class PortCheck : public std::enable_shared_from_this<PortCheck> {
 public:
  PortCheck(asio::io_context& io, const std::shared_ptr<const Tls>& tls, CheckAnswer answer)
      : socket_(std::make_shared<Socket>(Socket::Native(io), tls)),
        timer_(io),
        answer_(std::move(answer)) {}

  void begin(const api::Check& check, Duration timeout) {
    if (timeout > Duration{}) {
      timer_.expires_after(std::chrono::nanoseconds(timeout.ns));
      timer_.async_wait([self = shared_from_this()](error_code error) {
        if (!error) self->finish(std::nullopt);
      });
    }
    const std::string loopback = check.ipv6 ? "::1" : "127.0.0.1";
    const std::string host = check.host.empty() ? loopback : check.host;
    const std::string address = host + ":" + std::to_string(check.port);
    const bool tcp_only = check.kind == CheckKind::Tcp;
    request_.method(http::verb::get);
    request_.target(check.path);
    const bool colons = host.find(':') != std::string::npos;  // IPv6.
    request_.set(http::field::host,
                 (colons ? "[" + host + "]:" : host + ":") + std::to_string(check.port));
    request_.set(http::field::connection, "close");
    const auto connected = [self = shared_from_this(), tcp_only](const Result<void>& ready) {
      if (tcp_only) return self->finish(ready ? 1 : 0);
      if (!ready) return self->finish(std::nullopt);
      self->socket_->expires_never();
      self->ask();
    };
    if (check.network.empty()) return socket_->connect(address, connected);
    const auto connect = [&]() -> Result<void> {
      socket_->connect_to_loopback(check.ipv6, check.port, connected);
      return {};
    };
    const auto inside = NetworkNamespace::open(check.network);
    if (inside && inside->run(connect)) return;
    asio::post(timer_.get_executor(), [self = shared_from_this()] { self->finish(std::nullopt); });
  }

 private:
  void ask() {
    http::async_write(
        *socket_, request_, [self = shared_from_this()](error_code error, std::size_t) {
          if (error) return self->finish(std::nullopt);
          http::async_read_header(*self->socket_, self->buffer_, self->answered_,
                                  [self](error_code failed, std::size_t) { self->read(failed); });
        });
  }
  void read(error_code error) {
    if (error) return finish(std::nullopt);
    finish(static_cast<std::int32_t>(answered_.get().result_int()));
  }
  void finish(std::optional<std::int32_t> value) {
    if (!answer_) return;
    timer_.cancel();
    socket_->close();
    std::exchange(answer_, nullptr)(value);
  }

  std::shared_ptr<Socket> socket_;
  asio::steady_timer timer_;
  CheckAnswer answer_;
  http::request<http::empty_body> request_;
  boost::beast::flat_buffer buffer_;
  http::response_parser<http::empty_body> answered_;
};

std::shared_ptr<const Tls> tls_without_verification() {
  static const auto kTls = Tls::load({.verify_server = false});
  return kTls ? *kTls : nullptr;
}

}  // namespace

void check_port(Reactor& reactor, const api::Check& check, Duration timeout, CheckAnswer answer) {
  const std::shared_ptr<const Tls> tls = check.secure ? tls_without_verification() : nullptr;
  if (check.secure && !tls) return answer(std::nullopt);
  std::make_shared<PortCheck>(reactor.io(), tls, std::move(answer))->begin(check, timeout);
}

}  // namespace meseta
