#include "backends/sim/faults/network_faults.hpp"

#include <utility>
#include <vector>

#include "backends/sim/sim_election.hpp"
#include "backends/sim/sim_network.hpp"
#include "engine/base/probe.hpp"

namespace meseta {

namespace {

void cut(Links& links, Trouble kind, Place place) {
  if (kind == Trouble::CutOff) links.isolate(place);
  if (kind == Trouble::Deaf) links.isolate(place, Links::In);
  if (kind == Trouble::Mute) links.isolate(place, Links::Out);
  if (kind == Trouble::CutFromPeers) links.set_apart(place);
  if (kind != Trouble::CutFromQuorum) return;
  links.cut(place, kQuorum);
  links.cut(kQuorum, place);
}

void restore(Links& links, Trouble kind, Place place) {
  if (kind == Trouble::CutOff) links.rejoin(place);
  if (kind == Trouble::Deaf) links.rejoin(place, Links::In);
  if (kind == Trouble::Mute) links.rejoin(place, Links::Out);
  if (kind == Trouble::CutFromPeers) links.take_in(place);
  if (kind != Trouble::CutFromQuorum) return;
  links.mend(place, kQuorum);
  links.mend(kQuorum, place);
}

}  // namespace

void NetworkFaults::begin(const Fault& fault, Time) {
  std::vector<Place> places;
  for (const std::uint32_t victim : fault.victims) {
    const auto [place, node] = control_.seat(fault.role, victim);
    places.push_back(place);
    cut(network_.links(), fault.kind, place);
    if (!node.valid()) continue;
    if (fault.kind == Trouble::BreakSessions) network_.lose_all(node, false);
    if (fault.kind == Trouble::BreakLate) network_.lose_all(node, true);
  }
  if (fault.kind == Trouble::BreakSessions) PROBE("network: all sessions of a node break");
  if (fault.kind == Trouble::BreakLate)
    PROBE("network: sessions break after delivering their messages");
  if (fault.kind == Trouble::Split) network_.links().split(fault.number, std::move(places));
  review();
}

void NetworkFaults::heal(const Fault& fault, Time) {
  for (const std::uint32_t victim : fault.victims) {
    restore(network_.links(), fault.kind, control_.seat(fault.role, victim).place);
  }
  if (fault.kind == Trouble::Split) network_.links().unite(fault.number);
  review();
}

void NetworkFaults::review() {
  network_.links_changed();
  election_.links_changed();
}

}  // namespace meseta
