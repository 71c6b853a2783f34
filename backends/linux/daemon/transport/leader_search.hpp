// LeaderSearch is how an agent finds the master that leads, without blocking.
//
// It probes each master again and again, and those that they name as the leader. No master waits
// for another. The pause grows to a second, and further if the master is slow: it may be answering
// all agents of the cluster. By the probes a standby also learns that the agents reach it.
//
// A handshake of TLS costs a master as much as dozens of probes, so a slow master is asked again on
// the same connection. Not for long: a load balancer may lead a new one to another master.
#pragma once

#include <functional>
#include <memory>
#include <set>
#include <string>

#include "backends/linux/io/net/master_probe.hpp"
#include "backends/linux/io/reactor/reactor.hpp"

namespace meseta {

// It ends when its owner drops it.
class LeaderSearch : public std::enable_shared_from_this<LeaderSearch> {
 public:
  struct Options {
    Caller caller;
    std::string query;  // See MasterProbe.
    // Whether the owner awaits an answer of this master itself, so that a probe would add nothing.
    std::function<bool(const std::string& address)> is_awaited;
    // It can take over the connection of an answer by the leader.
    std::function<void(const std::string& address, const ProbeAnswer&)> heard;
  };

  LeaderSearch(Reactor& reactor, Options options);

  void add(const std::string& address);

 private:
  struct Kept {
    std::shared_ptr<ClientConnection> connection;
    Time until;
  };

  void probe(const std::string& address, Duration pause, Kept kept);
  void probe_after(const std::string& address, Duration pause, Kept kept);

  Reactor& reactor_;
  Options options_;
  std::set<std::string> masters_;
};

}  // namespace meseta
