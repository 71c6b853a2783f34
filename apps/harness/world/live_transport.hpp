// LiveTransport is the transport of a LiveWorld. Sessions between simulated processes go through
// the simulated network. Sessions from outside the simulation go through a SessionRouter, without
// latency or faults.
//
// LiveTransport also knows which frameworks are external: every framework that has not subscribed
// through the simulated network.
#pragma once

#include <set>

#include "backends/linux/daemon/transport/session_router.hpp"
#include "engine/base/external_frameworks.hpp"
#include "harness/world/pace.hpp"

namespace meseta {
class SimNetwork;
}

namespace meseta::harness {

class LiveTransport final : public Transport, public ExternalFrameworks {
 public:
  // All arguments must outlive this object.
  LiveTransport(Loop& loop, const Clock& clock, SimNetwork& network, const Pace& pace)
      : network_(network), router_(loop, clock), pace_(pace) {}

  void open(NodeId from, NodeId peer) override;
  void send(NodeId from, SessionId session, Body message) override;
  void close(NodeId from, SessionId session) override;
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override;
  void unwatch(NodeId from, NodeId peer) override;

  [[nodiscard]] bool contains(FrameworkId framework) const override;
  [[nodiscard]] Duration stretch(Duration span) const override;

  [[nodiscard]] SessionRouter& router() { return router_; }

 private:
  [[nodiscard]] Transport& carrier(SessionId session);

  SimNetwork& network_;
  SessionRouter router_;
  const Pace& pace_;
  std::set<FrameworkId> simulated_;
};

}  // namespace meseta::harness
