// SessionRouter is the transport of a daemon. It carries the sessions between the components of
// this process, and their sessions with other processes.
//
// Within the process, no message is lost and every component answers. A remote process is
// represented by a node of the event loop that has no component. Messages for that node are passed
// to its RemoteSession instead.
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

// An agent's report of its abilities and conditions, each as JSON. Both are empty for agents older
// than release 0.4.0.
struct AgentReport {
  std::string abilities;
  std::string conditions;  // The agent's current conditions. Empty if it has none.

  friend bool operator==(const AgentReport&, const AgentReport&) = default;
};

// One session with a remote process.
class RemoteSession {
 public:
  RemoteSession() = default;
  RemoteSession(const RemoteSession&) = delete;
  RemoteSession& operator=(const RemoteSession&) = delete;
  virtual ~RemoteSession() = default;

  // send() and closed() are called during a turn of the event loop, so neither may call the router.
  virtual void send(const Body& message) = 0;
  // Called when the local component has closed the session. Nothing is sent afterwards.
  virtual void closed() = 0;
  virtual void send_problem(const std::string& /*trouble*/) {}
  virtual void send_report(const AgentReport& /*report*/) {}
};

// A remote process. It may have several sessions, one after the other.
class RemotePeer {
 public:
  RemotePeer() = default;
  RemotePeer(const RemotePeer&) = delete;
  RemotePeer& operator=(const RemotePeer&) = delete;
  virtual ~RemotePeer() = default;

  // Starts connecting the component `from` to the peer. The implementation must later call the
  // router's connected() or unreachable().
  virtual void dial(NodeId from) = 0;
  // These start and stop the liveness check of the peer, like Transport::watch() and
  // Transport::unwatch().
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

  // Creates a node for a remote process, and returns it. `peer` must stay alive as long as the
  // router may use it.
  [[nodiscard]] NodeId add_peer(RemotePeer& peer);
  // Removes a node that add_peer() has created. The node must have no open session.
  void remove_peer(NodeId node);

  // Begins a session that a remote process has opened with the local component `host`. The overload
  // without `node` creates a node for the session, which is removed when the session ends. `remote`
  // must outlive the session.
  [[nodiscard]] SessionId accept(RemoteSession& remote, NodeId host);
  [[nodiscard]] SessionId accept(RemoteSession& remote, NodeId node, NodeId host);
  // These report the outcome of RemotePeer::dial(): connected() if it succeeded, and unreachable()
  // if it failed.
  [[nodiscard]] SessionId connected(NodeId from, NodeId node, RemoteSession& remote);
  void unreachable(NodeId from, NodeId node);

  // Delivers a message from the remote process to the session's local component.
  void deliver(SessionId session, Body message);
  // Ends the session, and notifies the local component that the remote process has closed it or
  // that the connection was lost.
  void end_session(SessionId session);
  // Calls end_session() for each session with `host` that was accepted without a `node` argument.
  void end_sessions_with(NodeId host);

  // Records why an agent is degraded; an empty string means that it is not. If the agent runs in
  // this process, the reason is sent to its master, in the current session and in each later one.
  // It is not an engine message, because no decision of the engine depends on it.
  void set_problem(NodeId agent, const std::string& trouble);
  [[nodiscard]] std::string problem(NodeId agent) const;
  // Records an agent's report. If the agent runs in this process, the report is sent to its master
  // when it changes, and in each new session before the agent registers.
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
  std::map<NodeId, std::string> problems_;
  std::map<NodeId, AgentReport> reports_;
  std::uint64_t abilities_revision_ = 0;
  // The most recent session that each local component has opened to a remote process.
  std::map<NodeId, SessionId> dialed_;
  std::map<NodeId, SessionId> own_nodes_;
  std::set<SessionId> local_;  // Sessions between components of this process.
};

}  // namespace meseta
