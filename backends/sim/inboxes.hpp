// Inboxes models the time that simulated processes need to read and handle their messages.
//
// Each process serves one message at a time. A message waits until all messages that arrived before
// it are done. Then the process reads the message, which takes the time `receive`, and handles it,
// which takes the time configured for the message's type.
//
//     arrivals  A B   C         each costs |---|
//     handled       A   B   C
//
// If the master puts a call into the queue of a rate limit (see Gate), the call at first costs only
// the time to read it. The time to handle the call is charged when the master takes it from that
// queue.
//
// A message is rejected if the process already has `inbox_max` messages that are waiting or being
// handled, or `inbox_per_session_max` such messages from the same session. The notice that a
// session has ended is always admitted and takes no time. Messages on a session that the process
// has closed take no time either.
//
// For a master, reading a message also takes the time that MasterCosts computes. This class is not
// used if messages have no costs other than those of MasterCosts, and sessions have no separate
// limit.
#pragma once

#include <array>
#include <deque>
#include <vector>

#include "backends/sim/agenda.hpp"
#include "backends/sim/master_costs.hpp"
#include "engine/base/id.hpp"
#include "engine/base/lookup.hpp"
#include "engine/event/kind.hpp"
#include "engine/loop/loop.hpp"
#include "model/scenario/network.hpp"

namespace meseta {

class Inboxes final : private Agenda::Doer {
 public:
  struct Message {
    NodeId target;
    SessionId session;  // Invalid if the message is the notice that a session has ended.
    Body body;
    Time arrived = {};
  };

  // A Gate tells whether a master would serve a call at once, instead of holding it back for a rate
  // limit.
  class Gate {
   public:
    [[nodiscard]] virtual bool lets_through(NodeId node, SessionId session, Time now) const = 0;

   protected:
    ~Gate() = default;
  };

  Inboxes(Loop& loop, Agenda& agenda, const CostSpec& costs, MasterCosts* master_costs = nullptr);

  [[nodiscard]] bool used() const { return used_; }

  // Sets the gate that is asked about each call. Without a gate, all calls are served at once.
  void ask(const Gate& gate) { gate_ = &gate; }

  // Adds a message that arrives now to the inbox of its target. Returns false if a limit of the
  // inbox rejects the message.
  [[nodiscard]] bool admit(Message message, Time now);

  // Charges the process the time to handle a message of this kind. This is for messages that the
  // process did not take directly from its inbox.
  void charge(NodeId node, Kind kind, Time now);
  // Keeps the process busy for the duration `work`, which delays the messages in its inbox.
  void occupy(NodeId node, Duration work, Time now);

 private:
  enum Mark : std::uint32_t { Read, Handled };

  struct Server {
    std::deque<Message> messages;
    Lookup<SessionId, std::uint32_t> by_session;  // The number of messages by session.
    bool working = false;
    Time free_at;  // The time at which the server will have finished all work charged so far.
    Duration pending_work;  // Work from occupy() that begins after the current message is done.
  };

  [[nodiscard]] static Message pop(Server& server);
  void due(std::uint64_t node, std::uint32_t mark, Time now) override;
  void begin(NodeId node, Time now);
  void deliver(NodeId node, Time now);

  Loop& loop_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  MasterCosts* master_costs_;  // Null if masters have no additional costs.
  const Gate* gate_ = nullptr;
  bool used_ = false;
  Duration receive_;
  std::uint32_t inbox_max_;
  std::uint32_t inbox_per_session_max_;
  std::array<Duration, kKinds> handle_{};
  std::vector<Server> servers_;  // Indexed by node id.
};

}  // namespace meseta
