// ResolverRelay passes the DNS queries of instances to the name servers of their machine.
//
//     instance --> the gateway's port 53, in the router --> this process --> 127.0.0.53
//
// Instances use the relay if they cannot query the machine's first name server directly. That is
// the case if the server runs on the machine itself, has an IPv6 address, or has an address in the
// private network's range. The relay stops with the agent, so the instances' resolv.conf also
// lists, after the relay, the servers that they can reach directly.
//
// The relay does not parse the DNS messages. It runs in its own thread.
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

// Returns a non-blocking socket of `type` that is connected to port 53 of `address`, or an invalid
// descriptor on failure.
[[nodiscard]] Descriptor connect_to_name_server(const std::string& address, int type);

class ResolverRelay {
 public:
  // The limits for pending UDP queries and TCP connections. At a limit, a new request evicts the
  // oldest request of the client that has the most requests.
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
  void receive_query();
  void accept_connection();
  // These three functions return false when the query or connection has ended.
  [[nodiscard]] bool ask_next_server(Query& query);
  [[nodiscard]] bool advance(Query& query, bool is_readable);
  [[nodiscard]] static bool advance(Connection& connection);
  [[nodiscard]] const std::vector<std::string>& servers();

  services::Ip gateway_;
  Descriptor datagrams_;
  Descriptor listener_;
  Descriptor stopped_;  // An eventfd that tells the thread to stop.
  std::list<Query> queries_;
  std::list<Connection> connections_;
  std::vector<std::string> servers_;
  Clock::time_point servers_until_;
  // The index in `servers_` of the server that answered most recently. New queries go to it first.
  std::size_t answering_ = 0;
  std::thread thread_;
};

}  // namespace meseta::private_network
