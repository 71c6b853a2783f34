// SessionLayer is a transport over Datagrams whose sessions deliver messages in order, at most once
// and without gaps.
//
// Messages are numbered per direction. The receiver delivers them in that order, keeps early ones,
// drops duplicates, and acknowledges the last number before the first gap. The sender repeats the
// rest every `retry`. After a silence of `give_up` a side gives the session up and is silent too,
// so both sides know within 2 * (give_up + retry).
#pragma once

#include <array>
#include <deque>
#include <map>
#include <utility>
#include <vector>

#include "backends/sim/datagrams.hpp"
#include "backends/sim/links.hpp"
#include "backends/sim/watches.hpp"
#include "engine/base/check.hpp"
#include "engine/ports/transport.hpp"

namespace meseta {

class SessionLayer final : public Transport, private Datagrams::Receiver, private Agenda::Doer {
 public:
  struct Options {
    Duration retry = milliseconds(10);
    Duration give_up = milliseconds(500);
  };

  SessionLayer(Loop& loop, const SimClock& clock, Agenda& agenda, Datagrams& datagrams,
               const Options& options);

  void open(NodeId from, NodeId peer) override;
  void send(NodeId from, SessionId session, Body message) override;
  void close(NodeId from, SessionId session) override;
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override;
  void unwatch(NodeId from, NodeId peer) override;

  // Each node is its own place.
  void cut(NodeId a, NodeId b);
  void mend(NodeId a, NodeId b);
  void leave(NodeId node);

 private:
  static constexpr std::uint64_t kWindow = 64;  // Messages repeated at once.
  static Place place(NodeId node) { return {node.value}; }

  enum class State : std::uint8_t {
    None,     // The acceptor, before the first packet.
    Opening,  // The opener, before the first packet.
    Open,
    Closing,  // Closed here; the peer has not acknowledged everything yet.
    Closed,   // Closed by the peer; still acknowledges.
    Lost,
  };
  struct End {
    State state = State::None;
    NodeId self;
    NodeId peer;
    Time heard_at;
    std::deque<Body> unheard;  // Not acknowledged by the peer; an empty one is the end.
    std::uint64_t acked = 0;   // The number before the first of them.
    std::uint64_t delivered = 0;
    std::map<std::uint64_t, Body> early;
  };

  void received(Packet packet, Time now) override;
  void due(std::uint64_t what, std::uint32_t mark, Time now) override;
  End& end(SessionId session, NodeId node);
  void tick(SessionId session, std::uint32_t side, Time now);
  void say(SessionId session, const End& end);
  void deliver(SessionId session, End& end, Time now);
  void lose(SessionId session, End& end, Time now);
  [[nodiscard]] bool reaches(NodeId from, NodeId to) const;
  void review();

  Loop& loop_;
  const SimClock& clock_;
  Agenda& agenda_;
  Agenda::DoerId doer_;
  Datagrams& datagrams_;
  Options options_;
  Links links_;
  Watches watches_;
  std::vector<std::array<End, 2>> sessions_;  // Opener, acceptor.
};

inline SessionLayer::SessionLayer(Loop& loop, const SimClock& clock, Agenda& agenda,
                                  Datagrams& datagrams, const Options& options)
    : loop_(loop),
      clock_(clock),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      datagrams_(datagrams),
      options_(options),
      watches_(loop, agenda, options.retry / 2),
      sessions_(1) {
  datagrams.attach(*this);
}

inline SessionLayer::End& SessionLayer::end(SessionId session, NodeId node) {
  auto& ends = sessions_[session.value];
  CHECK(ends[0].self == node || ends[1].self == node);
  return ends[0].self == node ? ends[0] : ends[1];
}

inline void SessionLayer::open(NodeId from, NodeId peer) {
  const SessionId session = loop_.new_session(from, peer);
  CHECK(session.value == sessions_.size());
  const Time now = clock_.now();
  sessions_.emplace_back();
  sessions_.back()[0] = {.state = State::Opening, .self = from, .peer = peer, .heard_at = now};
  sessions_.back()[1] = {.state = State::None, .self = peer, .peer = from};
  tick(session, 0, now);
}

inline void SessionLayer::send(NodeId from, SessionId session, Body message) {
  End& here = end(session, from);
  if (here.state != State::Open) return;
  here.unheard.push_back(message);
  if (here.unheard.size() > kWindow) return;
  datagrams_.send({.from = from,
                   .to = here.peer,
                   .session = session,
                   .number = here.acked + here.unheard.size(),
                   .heard = here.delivered,
                   .body = std::move(message)});
}

inline void SessionLayer::close(NodeId from, SessionId session) {
  End& here = end(session, from);
  loop_.mute(session, from);
  if (here.state != State::Open) return;
  here.state = State::Closing;
  here.unheard.emplace_back();
  say(session, here);
}

// All that the peer does not have, or that we are there.
inline void SessionLayer::say(SessionId session, const End& here) {
  Packet packet{.from = here.self, .to = here.peer, .session = session, .heard = here.delivered};
  if (here.unheard.empty()) return datagrams_.send(packet);
  for (std::uint64_t i = 0; i < here.unheard.size() && i < kWindow; ++i) {
    packet.number = here.acked + i + 1;
    packet.body = here.unheard[i];
    datagrams_.send(packet);
  }
}

inline void SessionLayer::tick(SessionId session, std::uint32_t side, Time now) {
  End& here = sessions_[session.value][side];
  const bool done = here.state == State::Closing && here.unheard.empty();
  if (here.state == State::Closed || here.state == State::Lost || done) return;
  if (now - here.heard_at > options_.give_up) return lose(session, here, now);
  say(session, here);
  agenda_.add(doer_, now + options_.retry, session.value, side);
}

inline void SessionLayer::due(std::uint64_t what, std::uint32_t mark, Time now) {
  tick({static_cast<std::uint32_t>(what)}, mark, now);
}

inline void SessionLayer::lose(SessionId session, End& here, Time now) {
  const State before = std::exchange(here.state, State::Lost);
  if (before == State::Closing) return;
  loop_.mute(session, here.self);
  loop_.post(here.self, SessionClosed{here.peer, before == State::Opening ? SessionId{} : session},
             now);
}

inline void SessionLayer::received(Packet packet, Time now) {
  if (!reaches(packet.from, packet.to)) return;
  End& here = end(packet.session, packet.to);
  if (here.state == State::Lost) return;
  here.heard_at = now;
  if (here.state == State::None) {
    here.state = State::Open;
    agenda_.add(doer_, now, packet.session.value, 1);
  } else if (here.state == State::Opening) {
    here.state = State::Open;
    loop_.post(here.self, SessionOpened{here.peer, packet.session}, now);
  }
  for (; here.acked < packet.heard; ++here.acked) here.unheard.pop_front();
  if (packet.number == 0) return;
  if (packet.number > here.delivered) here.early.emplace(packet.number, std::move(packet.body));
  deliver(packet.session, here, now);
  Packet ack{.from = here.self, .to = here.peer, .session = packet.session};
  ack.heard = here.delivered;
  datagrams_.send(std::move(ack));
}

inline void SessionLayer::deliver(SessionId session, End& here, Time now) {
  while (!here.early.empty() && here.early.begin()->first == here.delivered + 1) {
    Body body = std::move(here.early.begin()->second);
    here.early.erase(here.early.begin());
    ++here.delivered;
    if (here.state != State::Open) continue;  // Closed here: ignored.
    if (body) {
      loop_.deliver(here.self, session, std::move(body), now);
    } else {
      here.state = State::Closed;
      loop_.post(here.self, SessionClosed{here.peer, session}, now);
    }
  }
}

inline void SessionLayer::leave(NodeId node) {
  for (auto& ends : sessions_) {
    for (End& here : ends) {
      if (here.self == node) here.state = State::Lost;
    }
  }
  watches_.lose(node, clock_.now());
}

inline bool SessionLayer::reaches(NodeId from, NodeId to) const {
  return links_.passes(place(from), place(to)) && links_.passes(place(to), place(from));
}

inline void SessionLayer::watch(NodeId from, NodeId peer, Duration interval,
                                std::uint32_t misses_max) {
  watches_.watch(from, peer, interval, misses_max, clock_.now(), reaches(from, peer));
}

inline void SessionLayer::unwatch(NodeId from, NodeId peer) { watches_.unwatch(from, peer); }

inline void SessionLayer::cut(NodeId a, NodeId b) {
  links_.cut(place(a), place(b));
  review();
}

inline void SessionLayer::mend(NodeId a, NodeId b) {
  links_.mend(place(a), place(b));
  review();
}

inline void SessionLayer::review() {
  watches_.review(clock_.now(), [this](NodeId a, NodeId b) { return reaches(a, b); });
}

}  // namespace meseta
