#include "backends/linux/io/net/port_check.hpp"

#include <arpa/inet.h>

#include <boost/asio/post.hpp>
#include <chrono>
#include <memory>
#include <string>
#include <utility>

#include "backends/linux/io/net/client_connection.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta {

namespace {

// The body limit can be generous, because only the start of a body is ever read.
constexpr AnswerLimits kCheckLimits{.body_bytes_max = 8U << 20U};
constexpr std::size_t kErrorBodyBytesMax = 1'024;
constexpr std::chrono::milliseconds kErrorBodyWait{100};

std::shared_ptr<const Tls> tls_without_verification() {
  static const auto kTls = Tls::load({.verify_server = false});
  return kTls ? *kTls : nullptr;
}

}  // namespace

void check_port(Reactor& reactor, const api::Check& check, Duration timeout, CheckAnswer answer,
                const std::shared_ptr<std::string>& body) {
  const Caller caller{.tls = check.secure ? tls_without_verification() : nullptr};
  if (check.secure && !caller.tls) return answer(std::nullopt);
  const auto connection = std::make_shared<ClientConnection>(reactor.io(), caller, kCheckLimits);
  const auto timer = std::make_shared<boost::asio::steady_timer>(reactor.io());
  const auto pending = std::make_shared<CheckAnswer>(std::move(answer));
  const auto finish = [=](std::optional<std::int32_t> value) {
    if (!*pending) return;
    timer->cancel();
    connection->socket()->close();
    std::exchange(*pending, nullptr)(value);
  };
  if (timeout > Duration{}) {
    timer->expires_after(std::chrono::nanoseconds(timeout.ns));
    timer->async_wait([finish](boost::system::error_code cancelled) {
      if (!cancelled) finish(std::nullopt);
    });
  }
  const std::string loopback = check.ipv6 ? "::1" : "127.0.0.1";
  const std::string host = check.host.empty() ? loopback : check.host;
  const std::string port = ":" + std::to_string(check.port);
  const auto answered = [=](const Result<void>& head) {
    if (!head) return finish(std::nullopt);
    const auto status = static_cast<std::int32_t>(connection->head().status);
    if (!body || !*pending || CheckResult{CheckKind::Http, status}.healthy()) return finish(status);
    const auto finish_with_body = [=](const auto&) {
      if (*pending) *body = connection->body().substr(0, kErrorBodyBytesMax);
      finish(status);
    };
    timer->expires_after(kErrorBodyWait);
    timer->async_wait(finish_with_body);
    connection->read_body(kErrorBodyBytesMax, finish_with_body);
  };
  const auto connected = [=](const Result<void>& ready) {
    if (check.kind == CheckKind::Tcp) return finish(ready ? 1 : 0);
    if (!ready) return finish(std::nullopt);
    connection->socket()->expires_never();
    const bool ipv6 = host.find(':') != std::string::npos;
    connection->ask((ipv6 ? "[" + host + "]" : host) + port,
                    {.method = "GET", .path = check.path, .headers = {{"Connection", "close"}}},
                    answered);
  };
  if (check.network.empty()) return connection->socket()->connect(host + port, connected);
  const auto connect = [&]() -> Result<void> {
    if (in_addr ip{}; inet_pton(AF_INET, check.host.c_str(), &ip) == 1) {
      connection->socket()->connect_to_ipv4(ntohl(ip.s_addr), check.port, connected);
    } else {
      connection->socket()->connect_to_loopback(check.ipv6, check.port, connected);
    }
    return {};
  };
  const auto inside = NetworkNamespace::open(check.network);
  if (inside && inside->run(connect)) return;
  boost::asio::post(reactor.io(), [finish] { finish(std::nullopt); });
}

}  // namespace meseta
