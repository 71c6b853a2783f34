#include "backends/sim/inboxes.hpp"

#include <algorithm>
#include <utility>

#include "engine/base/check.hpp"

namespace meseta {

Inboxes::Inboxes(Loop& loop, Agenda& agenda, const CostSpec& costs, MasterCosts* master_costs)
    : loop_(loop),
      agenda_(agenda),
      doer_(agenda.enroll(*this)),
      master_costs_(master_costs),
      receive_(costs.receive),
      inbox_max_(costs.inbox_max),
      inbox_per_session_max_(costs.inbox_per_session_max) {
  CHECK(inbox_max_ > 0 && inbox_per_session_max_ > 0);
  for (const auto& [type, cost] : costs.handle) {
    Kind kind = 0;
    while (kind < kKinds && type != kind_name(kind)) ++kind;
    CHECK(kind < kKinds);
    handle_[kind] = cost;
  }
  used_ = receive_ > Duration{} || std::any_of(handle_.begin(), handle_.end(),
                                               [](Duration cost) { return cost > Duration{}; });
  used_ = used_ || (!costs.master.empty() && inbox_per_session_max_ < inbox_max_);
}

bool Inboxes::admit(Message message, Time now) {
  const NodeId node = message.target;
  if (node.value >= servers_.size()) servers_.resize(node.value + 1);
  Server& server = servers_[node.value];
  if (message.session.valid()) {
    std::uint32_t& waiting = server.by_session[message.session];
    if (server.messages.size() >= inbox_max_ || waiting >= inbox_per_session_max_) return false;
    ++waiting;
  }
  message.arrived = now;
  server.messages.push_back(std::move(message));
  if (!server.working) begin(node, now);
  return true;
}

void Inboxes::charge(NodeId node, Kind kind, Time now) {
  if (node.value >= servers_.size()) servers_.resize(node.value + 1);
  Server& server = servers_[node.value];
  server.free_at = std::max(server.free_at, now) + handle_[kind];
}

void Inboxes::occupy(NodeId node, Duration work, Time now) {
  if (node.value >= servers_.size()) servers_.resize(node.value + 1);
  Server& server = servers_[node.value];
  if (server.working) {
    server.pending_work = server.pending_work + work;
  } else {
    server.free_at = std::max(server.free_at, now) + work;
  }
}

Inboxes::Message Inboxes::pop(Server& server) {
  Message message = std::move(server.messages.front());
  server.messages.pop_front();
  if (message.session.valid() && --server.by_session[message.session] == 0) {
    server.by_session.erase(message.session);
  }
  return message;
}

// Begins to read the next message of the node, if there is one. If a gate is set, reading takes at
// least one nanosecond. This ensures that the master has handled all earlier messages when the gate
// is asked, so the gate's answer takes them into account.
void Inboxes::begin(NodeId node, Time now) {
  Server& server = servers_[node.value];
  server.free_at = std::max(server.free_at, now) + std::exchange(server.pending_work, {});
  const auto is_stale = [&](const Message& message) {
    return message.session.valid() && !loop_.hears(message.session, node);
  };
  while (!server.messages.empty() && is_stale(server.messages.front())) {
    static_cast<void>(pop(server));
  }
  server.working = !server.messages.empty();
  if (!server.working) return;
  const Message& message = server.messages.front();
  const bool ends = !message.session.valid();
  const Time start = server.free_at;
  Duration cost = ends ? Duration{} : std::max(receive_, Duration{gate_ == nullptr ? 0 : 1});
  if (!ends && master_costs_ != nullptr && master_costs_->used() &&
      master_costs_->is_master(node)) {
    cost = cost + master_costs_->receive(message.body, message.arrived, start);
  }
  agenda_.add(doer_, start + cost, node.value, Read);
}

void Inboxes::due(std::uint64_t what, std::uint32_t mark, Time now) {
  const NodeId node{static_cast<std::uint32_t>(what)};
  if (mark == Handled) return deliver(node, now);
  const Message& message = servers_[node.value].messages.front();
  const Duration cost = message.session.valid() ? handle_[message.body.kind()] : Duration{};
  const bool handled = cost > Duration{} && loop_.hears(message.session, node) &&
                       (gate_ == nullptr || gate_->lets_through(node, message.session, now));
  if (!handled) return deliver(node, now);
  agenda_.add(doer_, now + cost, node.value, Handled);
}

void Inboxes::deliver(NodeId node, Time now) {
  Message message = pop(servers_[node.value]);
  loop_.deliver(message.target, message.session, std::move(message.body), now);
  begin(node, now);
}

}  // namespace meseta
