// Transport is the port for sessions between nodes, and for pings that detect silent peers.
//
//     opener     --open-->                 acceptor
//                <--SessionOpened--
//                ==messages, in order, at most once, no gaps, both ways==
//     either end --close--> or a loss:     both sides get SessionClosed in bounded time
//
// The opener gets SessionOpened or, if opening fails, SessionClosed without a session. The acceptor
// learns of the session from its first message. Each message is posted to the loop together with
// its session, so that late messages from an old session can be recognized.
//
// Each implementation must obey these rules (tests/contracts/{session,loss,watch}_contract.hpp):
//   1. The messages of a session arrive in the order of sending, at most once, and without gaps.
//   2. If a message cannot be delivered, the session ends. Both sides then get one SessionClosed
//      within a time that the implementation defines. No event of the session follows it.
//   3. After close(), the closing side gets no more events of the session. The other side gets all
//      earlier messages before SessionClosed.
//   4. A watch reports PeerSilent after `misses_max` consecutive unanswered pings, and PeerBack at
//      the next answer. These two events always alternate.
#pragma once

#include <cstdint>

#include "engine/base/id.hpp"
#include "engine/base/time.hpp"
#include "engine/event/body.hpp"

namespace meseta {

class Transport {
 public:
  Transport() = default;
  Transport(const Transport&) = delete;
  Transport& operator=(const Transport&) = delete;
  virtual ~Transport() = default;

  virtual void open(NodeId from, NodeId peer) = 0;
  virtual void send(NodeId from, SessionId session, Body message) = 0;
  virtual void close(NodeId from, SessionId session) = 0;
  virtual void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) = 0;
  virtual void unwatch(NodeId from, NodeId peer) = 0;
};

}  // namespace meseta
