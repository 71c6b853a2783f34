// Inboxes is the model of the time that processes need to read and handle messages.
//
// Each process is a single server: a message waits until all messages that arrived before it are
// done, is read, which takes `receive`, and then takes the time set for its type.
//
//     arrivals  A B   C         each costs |---|
//     handled       A   B   C
//
// A call that the master puts into the queue of a rate limit (Gate) only costs the time to read it.
// The rest is charged when the master serves it.
//
// A message is not admitted if `inbox_max` others are waiting or being handled, or
// `inbox_per_session_max` of its own session. The end of a session is always admitted, and takes no
// time; nor do messages of a session that the process has closed.
//
// To read a message takes a master also what MasterCosts says. If messages have no other costs and
// sessions no limit of their own, this class is not used.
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
    SessionId session;  // Invalid for the end of a session.
    Body body;
    Time arrived = {};
  };

  // Tells which calls a master would serve at once.
  class Gate {
   public:
    [[nodiscard]] virtual bool lets_through(NodeId node, SessionId session, Time now) const = 0;

   protected:
    ~Gate() = default;
  };

  Inboxes(Loop& loop, Agenda& agenda, const CostSpec& costs, MasterCosts* master_costs = nullptr);

  [[nodiscard]] bool used() const { return used_; }

  // Without a gate all calls are served at once.
  void ask(const Gate& gate) { gate_ = &gate; }

  // The message arrives now. False: it is not admitted.
  [[nodiscard]] bool admit(Message message, Time now);

  // The process has handled a message of this kind that did not come through its inbox.
  void charge(NodeId node, Kind kind, Time now);
  // The process has other work to do.
  void occupy(NodeId node, Duration work, Time now);

 private:
  enum Mark : std::uint32_t { Read, Handled };

  struct Server {
    std::deque<Message> messages;
    Lookup<SessionId, std::uint32_t> by_session;  // The number of messages by session.
    bool working = false;
    Time free;      // When the server has done all that was charged.
    Duration owed;  // Other work, which follows the present message.
  };

  [[nodiscard]] static Message pop(Server& server);
  void due(std::uint64_t node, std::uint32_t mark, Time now) override;
  void begin(NodeId node, Time now);
  void deliver(NodeId node, Time now);

  Loop& loop_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  MasterCosts* master_costs_;  // Null: masters have no costs of their own.
  const Gate* gate_ = nullptr;
  bool used_ = false;
  Duration receive_;
  std::uint32_t inbox_max_;
  std::uint32_t inbox_per_session_max_;
  std::array<Duration, kKinds> handle_{};
  std::vector<Server> servers_;  // By node.
};

}  // namespace meseta
