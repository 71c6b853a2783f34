// ResolverRelay passes the DNS queries of instances to the name servers of their machine.
//
//     instance --> the gateway's port 53, in the router --> this process --> 127.0.0.53
//
// Instances use it if they cannot ask the machine's first name server as the machine does: that
// server is on the machine itself, has an IPv6 address, or lies in the private range. The relay
// ends with the agent, so the servers that instances can reach follow it in their resolv.conf.
//
// It does not read the messages. It has a thread of its own.
#pragma once

#include <chrono>
#include <list>
#include <memory>
#include <string>
#include <thread>
#include <vector>

#include "backends/linux/containers/common/host_resolver.hpp"
#include "backends/linux/io/os/descriptor.hpp"
#include "backends/linux/io/os/network_namespace.hpp"
#include "services/network/ip_range.hpp"

namespace meseta::private_network {

[[nodiscard]] bool needs_relay(const HostResolver& resolver, const services::IpRange& range);
// Returns the resolv.conf for instances.
[[nodiscard]] std::string resolver_text(const services::IpRange& range);

// Returns a socket that does not block and is connected to port 53 of this address, or none.
[[nodiscard]] Descriptor connect_to_name_server(const std::string& address, int type);

class ResolverRelay {
 public:
  // A further query or connection ends the oldest one of the client that has most.
  static constexpr std::size_t kQueriesMax = 256;
  static constexpr std::size_t kConnectionsMax = 64;

  [[nodiscard]] static Result<std::unique_ptr<ResolverRelay>> start(const NetworkNamespace& router,
                                                                    services::Ip gateway);
  ~ResolverRelay();
  ResolverRelay(const ResolverRelay&) = delete;
  ResolverRelay& operator=(const ResolverRelay&) = delete;

  [[nodiscard]] services::Ip gateway() const { return gateway_; }

 private:
  using Clock = std::chrono::steady_clock;
  struct Query;
  struct Connection;

  ResolverRelay(services::Ip gateway, Descriptor datagrams, Descriptor listener);

  void run();
  void take_query();
  void take_connection();
  // These three return false when the query or connection has ended.
  [[nodiscard]] bool ask_next_server(Query& query);
  [[nodiscard]] bool advance(Query& query, bool is_readable);
  [[nodiscard]] static bool advance(Connection& connection);
  [[nodiscard]] const std::vector<std::string>& servers();

  services::Ip gateway_;
  Descriptor datagrams_;
  Descriptor listener_;
  Descriptor stopped_;  // An eventfd.
  std::list<Query> queries_;
  std::list<Connection> connections_;
  std::vector<std::string> servers_;
  Clock::time_point servers_until_;
  std::size_t answering_ = 0;  // The index of the server that has answered last.
  std::thread thread_;
};

}  // namespace meseta::private_network
