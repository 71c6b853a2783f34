// Watches simulates the pings between nodes. It computes their results without sending any message.
//
//     start      +i        +2i       +3i       +4i       +5i       +6i      misses_max = 2
//       |---------|---------|---------|---------|---------|---------|-->
//       ping      ping   X  ping      ping      ping    H ping
//       ok        ok   lost missed    missed    missed heal answered
//                           ^ since             ^ PeerSilent ^ PeerBack (and a round trip)
//
// A ping is missed if it is sent while the peer cannot answer, and the sender knows this one
// interval later. So all reports can be computed from the instants at which reachability changed,
// and no agenda entry is needed while reachability stays the same. A change at the exact instant of
// a ping counts as happening before the ping.
//
// Intervals are measured in global time, not on the clock of the watching node.
#pragma once

#include <cstdint>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "engine/base/lookup.hpp"
#include "engine/base/roster.hpp"
#include "engine/loop/loop.hpp"

namespace meseta {

class Watches final : private Agenda::Doer {
 public:
  // `round_trip` is the time from sending a ping until its answer arrives.
  Watches(Loop& loop, Agenda& agenda, Duration round_trip);

  // Makes `from` ping `peer` every `interval`, beginning now. This replaces any existing watch
  // between the same two nodes. `answers` says whether the peer can answer at the moment.
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max, Time now,
             bool answers);
  void unwatch(NodeId from, NodeId peer);

  // Updates every watch after a change of reachability. `answers(from, peer)` must return true if
  // the peer can answer a ping from `from`.
  template <class F>
  void review(Time now, F answers) {
    for (std::uint32_t slot = 0; slot < watches_.size(); ++slot) {
      const Watch& watch = watches_[slot];
      if (watch.from.valid()) set_answers(slot, answers(watch.from, watch.peer), now);
    }
  }
  // Called when the process `node` has ended. Removes its watches, and makes it stop answering the
  // pings of other nodes.
  void lose(NodeId node, Time now);

 private:
  struct Watch {
    NodeId from;  // The node that sends the pings. Invalid if this slot is free.
    NodeId peer;
    Time start;
    Duration interval;
    std::uint32_t misses_max = 0;
    // The mark of the watch's current agenda entry. Entries with another mark are ignored.
    std::uint32_t mark = 0;
    // Distinguishes the watches that use this slot one after another.
    std::uint32_t generation = 0;
    bool answers = true;
    bool silent = false;  // True if the last report about the peer was PeerSilent.
    // The time of the first ping in the current series of missed pings.
    Time missed_from = kTimeMax;
    // The time of the first ping that is answered after the missed pings, or kTimeMax while the
    // peer does not answer.
    Time answered_from = kTimeMax;

    [[nodiscard]] Time ping_at_or_after(Time t) const;
    [[nodiscard]] Time silent_at() const { return missed_from + interval * misses_max; }
  };

  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  void set_answers(std::uint32_t slot, bool answers, Time now);
  void schedule(std::uint32_t slot, Time at);
  void retire(std::uint32_t slot);
  [[nodiscard]] auto is_live() const {
    return
        [this](Roster::Entry entry) { return watches_[entry.slot].generation == entry.generation; };
  }

  // The watches that involve one node: in `watches` the node sends the pings, and in `watched` it
  // receives them.
  struct Node {
    Roster watches;
    Roster watched;
  };
  Node& node(NodeId id);

  Loop& loop_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Duration round_trip_;
  std::vector<Watch> watches_;
  std::vector<std::uint32_t> free_;
  std::vector<Node> nodes_;
  // The slot of each watch, keyed by the pair (from, peer).
  Lookup<std::uint64_t, std::uint32_t> slots_;
};

}  // namespace meseta
