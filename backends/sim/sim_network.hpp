// SimNetwork is a transport with simulated latencies, whose sessions can break.
//
// The latency of each message is drawn from its session, its direction and its position in the
// session. A message never arrives before the previous message in the same direction, so a session
// keeps its order. A session ends in one of two ways:
//
//   close, or the process ends   the other side gets all that was sent before, then SessionClosed
//   a loss                       a link is cut, a computer ends, an inbox is full, or by chance:
//                                messages in flight are lost, and both sides get SessionClosed
//                                within `break_detected_within`
//
// Faults can delay and lose messages, refuse sessions, and suppress the answers to pings. Troubles
// lists the active faults.
//
// Opening a session takes one round trip. If the peer process does not exist, the session is
// refused after one round trip. If the peer cannot be reached, the attempt fails within
// `break_detected_within`.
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

  // Accounts for a message as send() does, but does not deliver it. Returns the time at which the
  // message arrives, or nothing if it is lost.
  [[nodiscard]] std::optional<Time> carry(NodeId from, SessionId session, const Body& message);
  // Sends a message from the session's opener at the time `sent`, which may be in the future. The
  // message may overtake other messages of the session. `name` identifies the random draw of its
  // latency.
  [[deprecated("use send")]] void send_at(SessionId session, Body message, Time sent,
                                          std::uint64_t name);

  // Registers a process that starts at a place. This must be the first call for that node.
  void join(NodeId node, Place place);
  // leave() is called when a process ends, and closes its sessions in an orderly way. vanish() is
  // called when its computer ends, so its peers must detect the broken sessions themselves.
  void leave(NodeId node);
  void vanish(NodeId node);

  // Returns the links for modification. Call links_changed() after each change of the links, and
  // after each change of the faults that suppress the answers to pings.
  [[nodiscard]] Links& links() { return links_; }
  void links_changed();
  void suffer(const Troubles& troubles) { troubles_ = &troubles; }

  // Returns true if both processes are alive and the link between them works in both directions.
  [[nodiscard]] bool reaches(NodeId from, NodeId to) const;

  // Returns true if the computer on which this process started has not ended since then.
  [[nodiscard]] bool has_computer(NodeId node) const { return nodes_[node.value].computer_up; }

  // Breaks the session if it is open. If `late` is true, messages in flight can still arrive until
  // their receiver notices the break. Otherwise they are dropped.
  void lose(SessionId session, bool late = false);
  void lose_all(NodeId node, bool late);
  // These accessors return the models of the time that processes spend on messages.
  [[nodiscard]] Inboxes& inboxes() { return inboxes_; }
  [[nodiscard]] MasterCosts& master_costs() { return master_costs_; }
  [[nodiscard]] const MasterCosts& master_costs() const { return master_costs_; }

  [[nodiscard]] bool is_open(SessionId session) const { return sessions_[session.value].open; }
  // Returns true if the session belongs to this network, and false if it belongs to another
  // transport on the same loop.
  [[nodiscard]] bool carries(SessionId session) const {
    return session.value < sessions_.size() && sessions_[session.value].entity != 0;
  }

 private:
  enum Side : std::uint32_t { Opener, Acceptor };
  enum Mark : std::uint32_t { Break, Arrive, MuteOpener, MuteAcceptor };

  struct Session {
    NodeId ends[2];          // The two nodes of the session, indexed by Side.
    Time last[2];            // The arrival time of the last message sent to each side.
    std::uint64_t count[2];  // The number of messages sent to each side.
    // Identifies the session in random choices. It combines the opener's place with the number of
    // sessions opened from that place.
    std::uint64_t entity;
    bool open = false;
  };
  struct Node {
    Place place;
    bool up = false;           // True while the process is alive.
    bool computer_up = false;  // True while the process's computer is up.
    std::vector<SessionId> sessions;
    std::uint32_t open_sessions = 0;
  };
  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  [[nodiscard]] bool answers(NodeId from, NodeId peer) const;
  [[nodiscard]] bool has_previous_release(const Session& session) const;
  [[nodiscard]] bool apply_faults(const Session& session, std::uint64_t ordinal,
                                  Time& arrival) const;
  [[nodiscard]] bool add_costs(NodeId from, NodeId to, const Body& message, Time& arrival);
  [[nodiscard]] bool refuses(NodeId from, NodeId peer, Time& answered) const;
  [[nodiscard]] Side side_of(const Session& session, NodeId node) const;
  void attach_session(NodeId node, SessionId session);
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
  // The mean time until a session breaks by chance, or 0 if sessions never do.
  Duration life_mean_;

  Links links_;
  const Troubles* troubles_ = &Troubles::none();
  Watches watches_;
  MasterCosts master_costs_;
  Inboxes inboxes_;
  std::vector<Node> nodes_;
  std::vector<Session> sessions_;
  // The number of attempts to open a session, indexed by the opener's place.
  std::vector<std::uint32_t> opens_;

  // The messages in flight to an inbox. Empty if inboxes are not used.
  std::vector<Inboxes::Message> arrivals_;
  std::vector<std::uint32_t> arrivals_free_;
};

}  // namespace meseta
