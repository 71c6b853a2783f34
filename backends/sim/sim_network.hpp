// SimNetwork is a transport with simulated latencies, whose sessions can break.
//
// Every message draws its latency by (session, ordinal and direction) and arrives no earlier than
// the one before it, so a session keeps its order. A session ends in one of two ways:
//
//   close, or the process ends   the other side gets all that was sent before, then SessionClosed
//   a loss                       a link is cut, a computer ends, an inbox is full, or by chance:
//                                messages in flight are lost, and both sides get SessionClosed
//                                within `break_detected_within`
//
// Faults delay and lose messages, refuse sessions and suppress answers to pings: see Troubles.
//
// Opening a session takes a round trip. If the process does not exist, it is refused after a round
// trip; if the process cannot be reached, within `break_detected_within`.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "backends/sim/faults/troubles.hpp"
#include "backends/sim/inboxes.hpp"
#include "backends/sim/latency.hpp"
#include "backends/sim/links.hpp"
#include "backends/sim/master_costs.hpp"
#include "backends/sim/sim_clock.hpp"
#include "backends/sim/watches.hpp"
#include "engine/ports/transport.hpp"

namespace meseta {

class SimNetwork final : public Transport, private Agenda::Doer {
 public:
  SimNetwork(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
             const NetworkSpec& network, const CostSpec& costs);

  void open(NodeId from, NodeId peer) override;
  void send(NodeId from, SessionId session, Body message) override;
  void close(NodeId from, SessionId session) override;
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override;
  void unwatch(NodeId from, NodeId peer) override;

  // send() without the delivery. Returns the time of arrival, or nothing if the message is lost.
  [[nodiscard]] std::optional<Time> carry(NodeId from, SessionId session, const Body& message);
  // The opener sends a message now or later, out of the session's order. `name` names its latency.
  [[deprecated("use send")]] void send_at(SessionId session, Body message, Time sent,
                                          std::uint64_t name);

  // A process starts at a place. Must be the first call about the node.
  void join(NodeId node, Place place);
  // The process ends alone, or with its computer. Then its peers are not told.
  void leave(NodeId node);
  void vanish(NodeId node);

  // links_changed() must follow each change of the links, and of faults that suppress answers.
  [[nodiscard]] Links& links() { return links_; }
  void links_changed();
  void suffer(const Troubles& troubles) { troubles_ = &troubles; }

  // Whether both processes live and the link between them works.
  [[nodiscard]] bool reaches(NodeId from, NodeId to) const;

  // Returns true if the computer on which the process has started has not ended since.
  [[nodiscard]] bool has_computer(NodeId node) const { return nodes_[node.value].computer; }

  // Breaks a session if it is open. `late`: messages in flight may still arrive before their
  // receiver notices the break.
  void lose(SessionId session, bool late = false);
  void lose_all(NodeId node, bool late);
  // The time that processes need for messages.
  [[nodiscard]] Inboxes& inboxes() { return inboxes_; }
  [[nodiscard]] MasterCosts& master_costs() { return master_costs_; }
  [[nodiscard]] const MasterCosts& master_costs() const { return master_costs_; }

  [[nodiscard]] bool is_open(SessionId session) const { return sessions_[session.value].open; }
  // False for the sessions of another transport on the same loop.
  [[nodiscard]] bool carries(SessionId session) const {
    return session.value < sessions_.size() && sessions_[session.value].entity != 0;
  }

 private:
  enum Side : std::uint32_t { Opener, Acceptor };
  enum Mark : std::uint32_t { Break, Arrive, HushOpener, HushAcceptor };

  struct Session {
    NodeId ends[2];          // By Side.
    Time last[2];            // When the last message to that side arrives.
    std::uint64_t count[2];  // Messages sent to that side.
    std::uint64_t entity;    // Names its choices: the opener's place and the ordinal there.
    bool open = false;
  };
  struct Node {
    Place place;
    bool up = false;        // The process lives.
    bool computer = false;  // Its computer does.
    std::vector<SessionId> sessions;
    std::uint32_t open_sessions = 0;
  };
  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  [[nodiscard]] bool answers(NodeId from, NodeId peer) const;
  [[nodiscard]] bool has_previous_release(const Session& session) const;
  [[nodiscard]] bool impede(const Session& session, std::uint64_t ordinal, Time& arrival) const;
  [[nodiscard]] bool add_costs(NodeId from, NodeId to, const Body& message, Time& arrival);
  [[nodiscard]] bool refuses(NodeId from, NodeId peer, Time& answered) const;
  [[nodiscard]] Side side_of(const Session& session, NodeId node) const;
  void enlist(NodeId node, SessionId session);
  std::uint64_t next_entity(Place opener);
  void end(Session& session);
  void finish(SessionId id, Side closing);
  void deliver(Inboxes::Message message, Time at);
  void arrive(Inboxes::Message message, Time now);

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Choices choices_;
  Latency latency_;
  Duration detected_within_;
  Duration life_mean_;  // Mean lifetime of a session; 0: unlimited.

  Links links_;
  const Troubles* troubles_ = &Troubles::none();
  Watches watches_;
  MasterCosts master_costs_;
  Inboxes inboxes_;
  std::vector<Node> nodes_;
  std::vector<Session> sessions_;
  std::vector<std::uint32_t> opens_;  // By place of the opener.

  std::vector<Inboxes::Message> arrivals_;  // Messages in flight to an inbox, if inboxes are used.
  std::vector<std::uint32_t> arrivals_free_;
};

}  // namespace meseta
