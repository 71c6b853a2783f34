// SessionRouter is the transport of a daemon: it carries the sessions between the components of
// this process, and those with other processes.
//
// Within the process no message is lost, and every component answers. A remote process is a node of
// the loop without a component: what is sent to that node goes to its RemoteSession instead.
//
//     component --send--> router --RemoteSession::send--> network
//     component <-------- router <--------deliver-------- network
#pragma once

#include <map>
#include <set>
#include <string>

#include "engine/base/lookup.hpp"
#include "engine/loop/loop.hpp"

namespace meseta {

// What an agent says about itself, as JSON. Both parts are empty for agents before 0.4.0.
struct AgentReport {
  std::string abilities;
  std::string conditions;  // Empty if it has none.

  friend bool operator==(const AgentReport&, const AgentReport&) = default;
};

// One session with a remote process.
class RemoteSession {
 public:
  RemoteSession() = default;
  RemoteSession(const RemoteSession&) = delete;
  RemoteSession& operator=(const RemoteSession&) = delete;
  virtual ~RemoteSession() = default;

  // Both are called while the loop turns, so neither may call the router.
  virtual void send(const Body& message) = 0;
  virtual void closed() = 0;  // The component has closed the session. Nothing is sent afterwards.
  virtual void send_trouble(const std::string& /*trouble*/) {}
  virtual void send_report(const AgentReport& /*report*/) {}
};

// A remote process. It may have several sessions, one after the other.
class RemotePeer {
 public:
  RemotePeer() = default;
  RemotePeer(const RemotePeer&) = delete;
  RemotePeer& operator=(const RemotePeer&) = delete;
  virtual ~RemotePeer() = default;

  // Calls connected() or unreachable() of the router later.
  virtual void dial(NodeId from) = 0;
  // As in Transport.
  virtual void watch(NodeId from, Duration interval, std::uint32_t misses_max) = 0;
  virtual void unwatch() = 0;
};

class SessionRouter final : public Transport {
 public:
  SessionRouter(Loop& loop, const Clock& clock) : loop_(loop), clock_(clock) {}

  void open(NodeId from, NodeId peer) override;
  void send(NodeId from, SessionId session, Body message) override;
  void close(NodeId from, SessionId session) override;
  void watch(NodeId from, NodeId peer, Duration interval, std::uint32_t misses_max) override;
  void unwatch(NodeId from, NodeId peer) override;

  // Makes a node for a remote process. The peer must outlive the use of the router.
  [[nodiscard]] NodeId add_peer(RemotePeer& peer);
  // Removes the node. It must have no session.
  void remove_peer(NodeId node);

  // Begins a session that a remote process has opened with the component `host`. Without `node` the
  // session gets a node of its own, which is removed with it. `remote` must outlive the session.
  [[nodiscard]] SessionId accept(RemoteSession& remote, NodeId host);
  [[nodiscard]] SessionId accept(RemoteSession& remote, NodeId node, NodeId host);
  // The two outcomes of RemotePeer::dial.
  [[nodiscard]] SessionId connected(NodeId from, NodeId node, RemoteSession& remote);
  void unreachable(NodeId from, NodeId node);

  // Gives a message of the remote process to the component.
  void deliver(SessionId session, Body message);
  // Tells the component that the remote process has closed the session, or that it was lost.
  void end_session(SessionId session);
  // The same for all sessions with `host` that have a node of their own.
  void end_sessions_with(NodeId host);

  // Why an agent is degraded; empty if it is not. The master of an agent here is told, also in
  // later sessions. The engine decides nothing by it, so it is no message.
  void set_trouble(NodeId agent, const std::string& trouble);
  [[nodiscard]] std::string trouble(NodeId agent) const;
  // The report of an agent reaches its master in the same way, before the agent registers.
  void set_report(NodeId agent, const AgentReport& report);
  [[nodiscard]] const AgentReport& report(NodeId agent) const;
  // Returns a number that grows whenever the abilities in some report change.
  [[nodiscard]] std::uint64_t abilities_revision() const { return abilities_revision_; }
  [[nodiscard]] bool is_remote(NodeId node) const { return peers_.contains(node); }

 private:
  struct NoComponent final : Component {
    void handle(const Event&, Time, Outbox&) override {}
  };
  struct RemoteEnd {
    RemoteSession* remote;
    NodeId node;
    NodeId host;
  };

  void remove_own_node(const RemoteEnd& end);

  Loop& loop_;
  const Clock& clock_;
  NoComponent no_component_;
  std::map<NodeId, RemotePeer*> peers_;
  Lookup<SessionId, RemoteEnd> remote_;
  std::map<NodeId, std::string> troubles_;
  std::map<NodeId, AgentReport> reports_;
  std::uint64_t abilities_revision_ = 0;
  std::map<NodeId, SessionId> dialed_;  // The latest session that each component has opened.
  std::map<NodeId, SessionId> own_nodes_;
  std::set<SessionId> local_;  // Sessions between components of this process.
};

}  // namespace meseta
