// PrivateNetwork is a host and its outside, two new network namespaces on one wire.
//
// The thread that makes it is the host until it is destroyed, and so are the threads and processes
// that it starts meanwhile. The computer's own network is not touched.
#pragma once

#include <arpa/inet.h>
#include <sys/socket.h>

#include <cstdio>
#include <type_traits>
#include <utility>

#include "backends/linux/containers/netlink/routing.hpp"
#include "backends/linux/io/os/network_namespace.hpp"

namespace meseta::bench {

// The value. A refusal ends the program.
template <class T>
T must(Result<T> result) {
  if (!result) std::fprintf(stderr, "%s\n", result.error().message.c_str());
  CHECK(result.has_value());
  if constexpr (!std::is_void_v<T>) return *std::move(result);
}

struct Endpoint {
  Endpoint(netlink::Ip ip, std::uint16_t port) : value{AF_INET, htons(port), {htonl(ip)}, {}} {}
  [[nodiscard]] const sockaddr* get() const { return reinterpret_cast<const sockaddr*>(&value); }

  sockaddr_in value;
};

// A socket of IPv4 in the namespace. Port 0: any.
inline Descriptor bound_socket(const NetworkNamespace& where, int type, std::uint16_t port = 0) {
  Descriptor made(
      must(where.run([&] { return Result<int>(socket(AF_INET, type | SOCK_CLOEXEC, 0)); })));
  const int on = 1;
  setsockopt(made.get(), SOL_SOCKET, SO_REUSEADDR, &on, sizeof on);
  CHECK(bind(made.get(), Endpoint(0, port).get(), sizeof(sockaddr_in)) == 0);
  return made;
}

struct TcpConnection {
  TcpConnection(const NetworkNamespace& from, const NetworkNamespace& to, netlink::Ip ip,
                std::uint16_t port)
      : client(bound_socket(from, SOCK_STREAM)) {
    const Descriptor listener = bound_socket(to, SOCK_STREAM, port);
    CHECK(listen(listener.get(), 1) == 0);
    CHECK(connect(client.get(), Endpoint(ip, port).get(), sizeof(sockaddr_in)) == 0);
    server = Descriptor(accept4(listener.get(), nullptr, nullptr, SOCK_CLOEXEC));
  }

  Descriptor client;
  Descriptor server;
};

class PrivateNetwork {
 public:
  static constexpr netlink::Ip kHostIp = 0xc000'0201;  // 192.0.2.1
  static constexpr netlink::Ip kOutsideIp = kHostIp + 1;
  static constexpr const char* kLink = "wire";  // On both sides.

  PrivateNetwork() {
    must(outside_.enter());
    auto socket = must(netlink::Socket::open());
    must(add_veth(socket, {kLink, kLink, host_.descriptor()}));
    configure(kOutsideIp);
    must(host_.enter());
    configure(kHostIp);
    must(set_network_setting("ipv4/ip_local_port_range", "57344 60999"));
  }
  ~PrivateNetwork() { must(home_.enter()); }
  PrivateNetwork(const PrivateNetwork&) = delete;
  PrivateNetwork& operator=(const PrivateNetwork&) = delete;

  [[nodiscard]] const NetworkNamespace& host() const { return host_; }
  [[nodiscard]] const NetworkNamespace& outside() const { return outside_; }

 private:
  static void configure(netlink::Ip ip) {
    auto socket = must(netlink::Socket::open());
    for (const auto& link : must(links(socket))) must(change_link(socket, link, {.up = true}));
    const netlink::Link wire = must(get_link(socket, kLink));
    must(add_address(socket, wire, {ip, 24}));
    must(add_route(socket, {.to = {0, 0}, .link = wire.index}));
  }

  NetworkNamespace home_ = must(NetworkNamespace::current());
  NetworkNamespace host_ = must(NetworkNamespace::make());
  NetworkNamespace outside_ = must(NetworkNamespace::make());
};

}  // namespace meseta::bench
