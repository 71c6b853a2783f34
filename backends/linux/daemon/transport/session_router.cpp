#include "backends/linux/daemon/transport/session_router.hpp"

#include <utility>

namespace meseta {

void SessionRouter::open(NodeId from, NodeId peer) {
  if (const auto found = peers_.find(peer); found != peers_.end()) return found->second->dial(from);
  if (!loop_.alive(peer)) return unreachable(from, peer);
  const SessionId session = loop_.new_session(from, peer);
  local_.insert(session);
  loop_.post(from, SessionOpened{peer, session}, clock_.now());
}

void SessionRouter::send(NodeId from, SessionId session, Body message) {
  if (const RemoteEnd* const end = remote_.find(session)) return end->remote->send(message);
  if (!local_.contains(session)) return;
  loop_.deliver(loop_.peer(session, from), session, std::move(message), clock_.now());
}

void SessionRouter::close(NodeId from, SessionId session) {
  loop_.mute(session, from);
  if (const RemoteEnd* const found = remote_.find(session)) {
    const RemoteEnd end = *found;
    remote_.erase(session);
    remove_own_node(end);
    return end.remote->closed();
  }
  if (local_.erase(session) == 0) return;
  loop_.post(loop_.peer(session, from), SessionClosed{from, session}, clock_.now());
}

void SessionRouter::watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) {
  if (const auto found = peers_.find(peer); found != peers_.end()) {
    found->second->watch(from, interval, misses_max);
  }
}

void SessionRouter::unwatch(NodeId, NodeId peer) {
  if (const auto found = peers_.find(peer); found != peers_.end()) found->second->unwatch();
}

NodeId SessionRouter::add_peer(RemotePeer& peer) {
  const NodeId node = loop_.add(no_component_);
  peers_.emplace(node, &peer);
  return node;
}

void SessionRouter::remove_peer(NodeId node) {
  peers_.erase(node);
  problems_.erase(node);
  reports_.erase(node);
  loop_.remove(node);
}

SessionId SessionRouter::accept(RemoteSession& remote, NodeId host) {
  const NodeId node = loop_.add(no_component_);
  return own_nodes_[node] = accept(remote, node, host);
}

SessionId SessionRouter::accept(RemoteSession& remote, NodeId node, NodeId host) {
  const SessionId session = loop_.new_session(node, host);
  remote_.insert(session, RemoteEnd{&remote, node, host});
  return session;
}

SessionId SessionRouter::connected(NodeId from, NodeId node, RemoteSession& remote) {
  const SessionId session = loop_.new_session(from, node);
  remote_.insert(session, RemoteEnd{&remote, node, from});
  dialed_[from] = session;
  if (problems_.contains(from)) remote.send_problem(problem(from));
  if (reports_.contains(from)) remote.send_report(report(from));
  loop_.post(from, SessionOpened{node, session}, clock_.now());
  return session;
}

void SessionRouter::unreachable(NodeId from, NodeId node) {
  loop_.post(from, SessionClosed{node, {}}, clock_.now());
}

void SessionRouter::remove_own_node(const RemoteEnd& end) {
  own_nodes_.erase(end.node);
  if (!peers_.contains(end.node)) loop_.remove(end.node);
}

void SessionRouter::deliver(SessionId session, Body message) {
  const RemoteEnd* const end = remote_.find(session);
  if (end == nullptr) return;
  loop_.deliver(end->host, session, std::move(message), clock_.now());
}

void SessionRouter::end_session(SessionId session) {
  const RemoteEnd* const found = remote_.find(session);
  if (found == nullptr) return;
  const RemoteEnd end = *found;
  remote_.erase(session);
  loop_.post(end.host, SessionClosed{end.node, session}, clock_.now());
  remove_own_node(end);
}

void SessionRouter::end_sessions_with(NodeId host) {
  for (auto next = own_nodes_.begin(); next != own_nodes_.end();) {
    const SessionId session = (next++)->second;
    if (remote_.find(session)->host == host) end_session(session);
  }
}

void SessionRouter::set_problem(NodeId agent, const std::string& trouble) {
  problems_.erase(agent);
  if (!trouble.empty()) problems_.emplace(agent, trouble);
  const auto session = dialed_.find(agent);
  if (session == dialed_.end()) return;
  if (const RemoteEnd* const end = remote_.find(session->second))
    end->remote->send_problem(trouble);
}

void SessionRouter::set_report(NodeId agent, const AgentReport& report) {
  AgentReport& known = reports_[agent];
  if (known == report) return;
  if (known.abilities != report.abilities) ++abilities_revision_;
  known = report;
  const auto session = dialed_.find(agent);
  if (session == dialed_.end()) return;
  if (const RemoteEnd* const end = remote_.find(session->second)) end->remote->send_report(report);
}

const AgentReport& SessionRouter::report(NodeId agent) const {
  static const AgentReport kNone;
  const auto found = reports_.find(agent);
  return found == reports_.end() ? kNone : found->second;
}

std::string SessionRouter::problem(NodeId agent) const {
  const auto found = problems_.find(agent);
  return found == problems_.end() ? "" : found->second;
}

}  // namespace meseta
