// This file has the functions of SimNetwork that apply faults to sessions, messages and pings.
#include <algorithm>
#include <iterator>

#include "backends/sim/sim_network.hpp"
#include "engine/base/probe.hpp"

namespace meseta {

namespace {

constexpr Site kLostMessage{"network.lost_message"};
constexpr Site kJitter{"network.jitter"};

}  // namespace

// Returns true if an end of the session simulates the previous release of Meseta. An agent that a
// fault has moved to another cluster always runs the current release.
bool SimNetwork::has_previous_release(const Session& session) const {
  const bool has =
      std::any_of(std::begin(session.ends), std::end(session.ends), [this](NodeId end) {
        const Place place = nodes_[end.value].place;
        return troubles_->at(place, Trouble::PreviousRelease) &&
               !troubles_->at(place, Trouble::OtherCluster);
      });
  if (has) PROBE("network: an agent has the previous release");
  return has;
}

// Applies the active network faults to one message. Returns false if the message is lost. Otherwise
// adds the delays of the faults to `arrival` and returns true.
bool SimNetwork::apply_faults(const Session& session, std::uint64_t ordinal, Time& arrival) const {
  for (const NodeId end : session.ends) {
    const Place place = nodes_[end.value].place;
    const auto odds = static_cast<std::uint32_t>(troubles_->size(place, Trouble::LoseMessages));
    if (odds > 0 && choices_.happens(odds, kLostMessage, session.entity, ordinal)) {
      PROBE("network: a message is lost");
      return false;
    }
    const Duration more{troubles_->size(place, Trouble::Jitter)};
    if (more > Duration{}) {
      PROBE("network: a message is delayed at random");
      arrival = arrival + choices_.between({}, more, kJitter, session.entity, ordinal);
    }
    const Duration slow{troubles_->size(place, Trouble::SlowLink)};
    if (slow > Duration{}) PROBE("network: a message is slow");
    arrival = arrival + slow;
    const Time cleared = troubles_->until(place, Trouble::Clog);
    if (arrival < cleared) {
      PROBE("network: a message waits in a congested link");
      arrival = cleared;
    }
  }
  return true;
}

// Applies the active network faults to a request to open a session. Returns true if the session is
// refused. Otherwise adds the delays of the faults to `answered`, the time at which the session
// opens, and returns false.
bool SimNetwork::refuses(NodeId from, NodeId peer, Time& answered) const {
  for (const NodeId end : {from, peer}) {
    const Place place = nodes_[end.value].place;
    if (troubles_->at(place, Trouble::RefuseSessions) ||
        troubles_->at(place, Trouble::CertificateEnds)) {
      PROBE("network: a session is refused");
      return true;
    }
    answered = answered + Duration{2 * troubles_->size(place, Trouble::SlowLink)};
    answered = std::max(answered, troubles_->until(place, Trouble::Clog));
  }
  return false;
}

bool SimNetwork::answers(NodeId from, NodeId peer) const {
  if (!reaches(from, peer)) return false;
  if (!troubles_->any()) return true;
  const Place there = nodes_[peer.value].place;
  return !troubles_->at(there, Trouble::Pause) && !troubles_->at(there, Trouble::IgnorePings);
}

void SimNetwork::lose_all(NodeId node, bool late) {
  for (const SessionId id : nodes_[node.value].sessions) lose(id, late);
}

}  // namespace meseta
