// AgentEndpoint is the endpoint at which a master accepts agents from other processes. An agent
// sends GET /peer, and the connection is upgraded to a PeerSession.
//
// The endpoint recognizes a remote process by a random name that the process has chosen for itself.
// It remembers a process as long as the process has a session or is a known agent of the master. It
// remembers only a limited number of other processes.
#pragma once

#include <cstddef>
#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "backends/linux/daemon/log/event_log.hpp"
#include "backends/linux/daemon/transport/identity_guard.hpp"
#include "backends/linux/daemon/transport/session_router.hpp"
#include "backends/linux/io/net/http_exchange.hpp"
#include "backends/linux/io/reactor/reactor.hpp"
#include "engine/master/master.hpp"

namespace meseta {

class PeerSession;
class SideMessages;

class AgentEndpoint {
 public:
  // The minimum number of processes that are remembered before those without a session or an agent
  // are forgotten.
  static constexpr std::size_t kKnownProcessesMin = 64;

  // `node` is the master's node in the event loop. All reference arguments must outlive the
  // endpoint.
  AgentEndpoint(Reactor& reactor, SessionRouter& router, EventLog& log, const Master& master,
                NodeId node);
  ~AgentEndpoint();

  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  // Returns true if a request for /peer names an agent whose protocol this master speaks.
  [[nodiscard]] static bool is_from_agent(const HttpRequest& request);
  // Returns true if the process that sent the request currently has a session.
  [[nodiscard]] bool has_session(const HttpRequest& request) const;

  // Callbacks for a cluster with accounts. `check` decides whether an agent may register, and
  // `registered` is called once it has. The first argument of each is the agent's principal.
  struct Guard {
    std::function<Result<void>(const std::string&, const RegisterAgent&)> check;
    std::function<void(const std::string&, AgentId)> registered;
  };
  void set_guard(Guard guard) { guard_ = std::move(guard); }
  [[nodiscard]] IdentityGuard& identities() { return identities_; }
  // Sends the notice to all connected agents, and to each agent that connects later.
  void announce(const std::string& notice);
  void disconnect(const std::string& principal);

  // on_network() sets the listener for messages about the private network. The listener gets the
  // sender's node, the session on which the message arrived, and the message.
  using NetworkListener =
      std::function<void(NodeId, const std::shared_ptr<PeerSession>&, std::string_view)>;
  void on_network(NetworkListener listener) { network_ = std::move(listener); }
  void carry_side_messages(SideMessages& side);

  // Returns true if the agent runs release 0.1.0, which silently ignores the fields that it cannot
  // apply. The encoding version does not reveal this. Instead, later agents add `fields=1` to their
  // request, a parameter that older masters ignore.
  [[nodiscard]] bool is_old_release(AgentId agent) const;
  [[nodiscard]] bool has_old_release() const { return !old_release_.empty(); }

 private:
  class RemoteAgent;

  struct Applicant;

  void accept(const Applicant& applicant, const std::shared_ptr<HttpExchange>& exchange);
  void forget_unused();

  Reactor& reactor_;
  SessionRouter& router_;
  EventLog& log_;
  const Master& master_;
  NodeId node_;
  Guard guard_;
  IdentityGuard identities_{reactor_, log_, master_};
  NetworkListener network_;
  SideMessages* side_ = nullptr;
  std::string notice_;
  // The known remote processes, keyed by the name that each has chosen.
  std::map<std::string, std::shared_ptr<RemoteAgent>> agents_;
  std::map<NodeId, RemoteAgent*> by_node_;  // The entries of `agents_`, keyed by their node.
  std::set<NodeId> old_release_;
  // When `agents_` reaches this size, the processes that have no session and are not agents are
  // forgotten.
  std::size_t agents_max_ = kKnownProcessesMin;
};

}  // namespace meseta
