#include "backends/sim/sim_network.hpp"

#include <algorithm>
#include <optional>
#include <utility>

#include "backends/sim/previous_release.hpp"
#include "engine/base/check.hpp"
#include "engine/base/probe.hpp"

namespace meseta {

namespace {

constexpr Site kMessage{"network.message"};
constexpr Site kReport{"network.report"};
constexpr Site kOpen{"network.open"};
constexpr Site kLoss{"network.loss"};
constexpr Site kBreak{"network.break"};
constexpr Site kEnd{"network.end"};

constexpr std::int64_t kHourNsThousandfold = hours(1).ns * 1000;

Duration round_trip_of(const Distribution& latency) { return latency.base * 2 + latency.spread; }

}  // namespace

SimNetwork::SimNetwork(Loop& loop, const SimClock& clock, Agenda& agenda, const Choices& choices,
                       const NetworkSpec& network, const CostSpec& costs)
    : loop_(loop),
      clock_(clock),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      choices_(choices),
      latency_(network.latency, choices),
      detected_within_(network.break_detected_within),
      watches_(loop, agenda, round_trip_of(network.latency)),
      inboxes_(loop, agenda, costs, &master_costs_),
      sessions_(1) {
  CHECK(detected_within_ > Duration{});
  if (network.session_breaks_per_hour_milli > 0) {
    life_mean_ = {kHourNsThousandfold / network.session_breaks_per_hour_milli};
  }
}

void SimNetwork::join(NodeId node, Place place) {
  if (node.value >= nodes_.size()) nodes_.resize(node.value + 1);
  CHECK(!nodes_[node.value].up);
  nodes_[node.value].place = place;
  nodes_[node.value].up = true;
  nodes_[node.value].computer_up = true;
}

bool SimNetwork::reaches(NodeId from, NodeId to) const {
  const Node& a = nodes_[from.value];
  const Node& b = nodes_[to.value];
  return a.up && b.up && links_.passes(a.place, b.place) && links_.passes(b.place, a.place);
}

SimNetwork::Side SimNetwork::side_of(const Session& session, NodeId node) const {
  if (session.ends[Opener] == node) return Opener;
  CHECK(session.ends[Acceptor] == node);
  return Acceptor;
}

void SimNetwork::open(NodeId from, NodeId peer) {
  CHECK(peer.value < nodes_.size());
  const Time now = clock_.now();
  const std::uint64_t entity = next_entity(nodes_[from.value].place);
  Time answered = now + latency_.draw(kOpen, entity, 0) + latency_.draw(kOpen, entity, 1);
  if (!reaches(from, peer)) {
    const Node& there = nodes_[peer.value];
    const bool refused = there.computer_up && links_.passes(nodes_[from.value].place, there.place);
    const Time notified_at = refused ? answered : now + detected_within_;
    return loop_.post(from, SessionClosed{peer, {}}, notified_at);
  }
  if (troubles_->any() && refuses(from, peer, answered)) {
    return loop_.post(from, SessionClosed{peer, {}}, answered);
  }
  const SessionId id = loop_.new_session(from, peer);
  CHECK(id.value >= sessions_.size());
  sessions_.resize(id.value);
  sessions_.push_back({{from, peer}, {answered, now}, {}, entity, true});
  attach_session(from, id);
  attach_session(peer, id);
  loop_.post(from, SessionOpened{peer, id}, answered);
  if (life_mean_ > Duration{}) {
    const Duration life = choices_.exponential(life_mean_, kBreak, entity, 0);
    agenda_.add(doer_, answered + life, id.value, Break);
  }
}

std::uint64_t SimNetwork::next_entity(Place opener) {
  if (opener.value >= opens_.size()) opens_.resize(opener.value + 1);
  return (std::uint64_t{opener.value} << 32U) | ++opens_[opener.value];
}

void SimNetwork::attach_session(NodeId node, SessionId session) {
  Node& entry = nodes_[node.value];
  if (entry.sessions.size() > 2 * std::size_t{entry.open_sessions} + 8) {
    std::erase_if(entry.sessions, [this](SessionId id) { return !is_open(id); });
  }
  entry.sessions.push_back(session);
  ++entry.open_sessions;
}

std::optional<Time> SimNetwork::carry(NodeId from, SessionId id, const Body& message) {
  Session& session = sessions_[id.value];
  // The sender learns of the broken session from SessionClosed.
  if (!session.open) return std::nullopt;
  const Side to = side_of(session, from) == Opener ? Acceptor : Opener;
  const std::uint64_t ordinal = 2 * ++session.count[to] + to;
  const Duration latency = latency_.draw(kMessage, session.entity, ordinal);
  Time at = clock_.now() + latency;
  if ((troubles_->any() && !apply_faults(session, ordinal, at)) ||
      (master_costs_.used() && !add_costs(from, session.ends[to], message, at))) {
    lose(id);
    return std::nullopt;
  }
  return session.last[to] = std::max(session.last[to], at);
}

void SimNetwork::send(NodeId from, SessionId id, Body message) {
  const std::optional<Time> at = carry(from, id, message);
  if (!at) return;
  const Session& session = sessions_[id.value];
  const NodeId to = session.ends[session.ends[Opener] == from ? Acceptor : Opener];
  if (troubles_->any() && has_previous_release(session)) {
    message = in_previous_release(message, loop_.dispatcher().bodies());
    if (!message) return;
  }
  if (!inboxes_.used()) {
    loop_.deliver(to, id, std::move(message), *at);
  } else {
    deliver({to, id, std::move(message)}, *at);
  }
}

void SimNetwork::send_at(SessionId id, Body message, Time sent, std::uint64_t name) {
  const Session& session = sessions_[id.value];
  if (!session.open) return;
  const NodeId to = session.ends[Acceptor];
  // The master is charged now even if the message is sent later, because MasterCosts cannot queue
  // work for a future time.
  Time done = clock_.now();
  if (master_costs_.used()) CHECK(add_costs(session.ends[Opener], to, message, done));
  const Duration latency = latency_.draw(kReport, session.entity, name);
  loop_.deliver(to, id, std::move(message), std::max(done, sent) + latency);
}

// Adds the time that a sending or receiving master spends on the message to `arrival`. Returns
// false if the receiving master's queue is full, and true otherwise.
bool SimNetwork::add_costs(NodeId from, NodeId to, const Body& message, Time& arrival) {
  const Time now = clock_.now();
  if (master_costs_.is_master(from)) {
    const Duration cost = master_costs_.send(message);
    if (cost == Duration{}) return true;
    arrival = arrival + cost;
    if (inboxes_.used()) {
      inboxes_.occupy(from, cost, now);
    } else {
      master_costs_.occupy(from, cost, now);
    }
  } else if (!inboxes_.used() && master_costs_.is_master(to)) {
    const std::optional<Time> done = master_costs_.queue(to, message, now);
    if (!done) return false;
    arrival = arrival + (*done - now);
  }
  return true;
}

void SimNetwork::close(NodeId from, SessionId id) {
  // OperatorFaults makes calls without a session, so there may be nothing to close.
  if (!id.valid()) return;
  const Session& session = sessions_[id.value];
  const Side closing = side_of(session, from);
  loop_.mute(id, from);
  if (session.open) finish(id, closing);
}

void SimNetwork::end(Session& session) {
  session.open = false;
  --nodes_[session.ends[Opener].value].open_sessions;
  --nodes_[session.ends[Acceptor].value].open_sessions;
}

void SimNetwork::finish(SessionId id, Side closing) {
  Session& session = sessions_[id.value];
  end(session);
  const Side other = closing == Opener ? Acceptor : Opener;
  const Duration latency = latency_.draw(kEnd, session.entity, other);
  const Time at = std::max(session.last[other], clock_.now() + latency);
  const SessionClosed closed{session.ends[closing], id};
  if (!inboxes_.used()) {
    loop_.post(session.ends[other], closed, at);
  } else {
    deliver({session.ends[other], {}, loop_.dispatcher().bodies().make(closed)}, at);
  }
}

void SimNetwork::lose(SessionId id, bool late) {
  Session& session = sessions_[id.value];
  if (!session.open) return;
  end(session);
  for (const Side side : {Opener, Acceptor}) {
    const Duration noticed =
        choices_.between(nanoseconds(1), detected_within_, kLoss, session.entity, side);
    // The opener must receive SessionOpened before it receives SessionClosed.
    const Time opened =
        side == Opener && session.count[Opener] == 0 ? session.last[Opener] : Time{};
    const NodeId peer = session.ends[side == Opener ? Acceptor : Opener];
    const Time notified_at = std::max(opened, clock_.now() + noticed);
    loop_.post(session.ends[side], SessionClosed{peer, id}, notified_at);
    if (late) {
      agenda_.add(doer_, notified_at, id.value, side == Opener ? MuteOpener : MuteAcceptor);
    } else {
      loop_.mute(id, session.ends[side]);
    }
  }
}

void SimNetwork::leave(NodeId node) {
  nodes_[node.value].up = false;
  for (const SessionId id : nodes_[node.value].sessions) {
    if (is_open(id)) finish(id, side_of(sessions_[id.value], node));
  }
  nodes_[node.value].sessions.clear();
  watches_.lose(node, clock_.now());
}

void SimNetwork::vanish(NodeId node) {
  nodes_[node.value].up = false;
  nodes_[node.value].computer_up = false;
  for (const SessionId id : nodes_[node.value].sessions) lose(id);
  nodes_[node.value].sessions.clear();
  watches_.lose(node, clock_.now());
}

void SimNetwork::deliver(Inboxes::Message message, Time at) {
  std::uint32_t slot = static_cast<std::uint32_t>(arrivals_.size());
  if (arrivals_free_.empty()) {
    arrivals_.emplace_back();
  } else {
    slot = arrivals_free_.back();
    arrivals_free_.pop_back();
  }
  arrivals_[slot] = std::move(message);
  agenda_.add(doer_, at, slot, Arrive);
}

void SimNetwork::arrive(Inboxes::Message message, Time now) {
  if (!nodes_[message.target.value].up) return;
  const SessionId session = message.session;
  if (inboxes_.admit(std::move(message), now)) return;
  PROBE("network: a queue of messages is full");
  lose(session);
}

void SimNetwork::due(std::uint64_t what, std::uint32_t mark, Time now) {
  const SessionId session{static_cast<std::uint32_t>(what)};
  if (mark == Break) return lose(session);
  if (mark == MuteOpener) return loop_.mute(session, sessions_[session.value].ends[Opener]);
  if (mark == MuteAcceptor) return loop_.mute(session, sessions_[session.value].ends[Acceptor]);
  const auto slot = static_cast<std::uint32_t>(what);
  Inboxes::Message message = std::exchange(arrivals_[slot], {});
  arrivals_free_.push_back(slot);
  arrive(std::move(message), now);
}

void SimNetwork::watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) {
  watches_.watch(from, peer, interval, misses_max, clock_.now(), answers(from, peer));
}

void SimNetwork::unwatch(NodeId from, NodeId peer) { watches_.unwatch(from, peer); }

void SimNetwork::links_changed() {
  for (std::uint32_t node = 0; node < nodes_.size(); ++node) {
    for (const SessionId id : nodes_[node].sessions) {
      const Session& session = sessions_[id.value];
      if (session.open && !reaches(session.ends[Opener], session.ends[Acceptor])) lose(id);
    }
  }
  watches_.review(clock_.now(), [this](NodeId a, NodeId b) { return answers(a, b); });
}

}  // namespace meseta
