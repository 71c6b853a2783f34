#include "harness/world/live_transport.hpp"

#include <algorithm>
#include <utility>

#include "backends/sim/sim_network.hpp"

namespace meseta::harness {

Transport& LiveTransport::carrier(SessionId session) {
  // Calls of the simulated operator have no session, and also use the simulated network.
  if (network_.carries(session) || !session.valid()) return network_;
  return router_;
}

void LiveTransport::open(NodeId from, NodeId peer) { network_.open(from, peer); }

void LiveTransport::send(NodeId from, SessionId session, Body message) {
  if (message.is<Subscribed>()) {
    const FrameworkId framework = message.as<Subscribed>().framework;
    simulated_.erase(framework);
    if (network_.carries(session)) simulated_.insert(framework);
  }
  carrier(session).send(from, session, std::move(message));
}

void LiveTransport::close(NodeId from, SessionId session) { carrier(session).close(from, session); }

void LiveTransport::watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) {
  network_.watch(from, peer, interval, misses_max);
}

void LiveTransport::unwatch(NodeId from, NodeId peer) { network_.unwatch(from, peer); }

bool LiveTransport::contains(FrameworkId framework) const {
  return framework.valid() && !simulated_.contains(framework);
}

// Returns a simulated span that lasts at least `span` in real time. It adds up to Pace::kBehindMax,
// because the simulation may be behind when the span begins and catch up during it.
Duration LiveTransport::stretch(Duration span) const {
  return pace_.to_simulated(std::min(span, Pace::kSpanMax) + std::min(span, Pace::kBehindMax));
}

}  // namespace meseta::harness
