// LeaderSearch finds the leading master for an agent, without blocking.
//
// It repeatedly probes each known master, and each master that a probe's answer names as the
// leader. The masters are probed independently of each other. The pause between probes grows to one
// second, and further if a master answers slowly, because that master may be answering all agents
// of the cluster. The probes also show a standby that the agents can reach it.
//
// A TLS handshake costs a master as much as dozens of probes, so a slow master is probed again on
// the same connection. The connection is kept only for a limited time, because a load balancer may
// route a new connection to another master.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "backends/linux/io/net/master_probe.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// The search runs until its owner releases the std::shared_ptr to it.
class LeaderSearch : public std::enable_shared_from_this<LeaderSearch> {
 public:
  struct Options {
    Caller caller;
    std::string query;  // The query string to send with each probe; see MasterProbe.
    // Returns true if the owner is already waiting for an answer from the master at `address`, so
    // that a probe would add nothing.
    std::function<bool(const std::string& address)> is_awaited;
    // Called with the answer to each probe. If the answer is from the leader, the callback may take
    // over its connection.
    std::function<void(const std::string& address, const ProbeAnswer&)> answered;
  };

  LeaderSearch(Reactor& reactor, Options options);

  void add(const std::string& address);

 private:
  struct KeptConnection {
    std::shared_ptr<ClientConnection> connection;
    Time until;
  };

  void probe(const std::string& address, Duration pause, KeptConnection kept);
  void probe_after(const std::string& address, Duration pause, KeptConnection kept);

  Reactor& reactor_;
  Options options_;
  std::set<std::string> masters_;
};

}  // namespace meseta
