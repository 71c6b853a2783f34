#include "harness/front/master_ports.hpp"

#include <arpa/inet.h>
#include <sys/socket.h>

#include <cerrno>
#include <cstring>
#include <utility>

#include "engine/base/try.hpp"

namespace meseta::harness {

Result<std::uint16_t> hold_port(const Descriptor& holder, const std::string& ip,
                                std::uint16_t port) {
  sockaddr_in address{.sin_family = AF_INET, .sin_port = htons(port)};
  inet_pton(AF_INET, ip.c_str(), &address.sin_addr);
  auto* const any = reinterpret_cast<sockaddr*>(&address);
  socklen_t size = sizeof address;
  const auto share = [&] {
    const int on = 1;
    return setsockopt(holder.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on) == 0;
  };
  // For port 0, set SO_REUSEADDR only after bind(). Otherwise the kernel may choose a port that
  // another holder has reserved.
  if ((port == 0 || share()) && bind(holder.get(), any, size) == 0 &&
      getsockname(holder.get(), any, &size) == 0 && share()) {
    return ntohs(address.sin_port);
  }
  const int error = errno;
  return refuse(ip + ":" + std::to_string(port) + ": " + std::strerror(error));
}

Result<void> MasterPorts::add(std::uint16_t number, bool closes) {
  Descriptor holder(closes ? socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0) : -1);
  const auto held = closes ? hold_port(holder, ip_, number) : Result<std::uint16_t>(number);
  TRY(held);
  HttpServer& first = placeholder_servers_.emplace_back(idle_reactor_, HttpServer::Handler());
  const auto port = first.listen(ip_, *held);
  TRY(port);
  ports_.push_back({std::move(holder), *port, &first});
  return {};
}

void MasterPorts::assign(std::size_t index, HttpServer* server) {
  Port& port = ports_[index];
  HttpServer* const before = std::exchange(port.server, server);
  if (before == server) return;
  if (server == nullptr) return before->close_port();
  if (before != nullptr) return server->take_port(*before);
  // Listening fails if another program has bound this port number. The next call tries again.
  if (!server->listen(ip_, port.number)) assign(index, nullptr);
}

}  // namespace meseta::harness
