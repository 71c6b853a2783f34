// AgentEndpoint is where a master accepts the agents of other processes: GET /peer, upgraded to a
// PeerSession.
//
// It recognizes a process by the name that this has made up for itself. It remembers a process
// while that has a session or is an agent of the master, and of other processes a limited number.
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
  // At least so many other processes are remembered.
  static constexpr std::size_t kOthersMax = 64;

  // The master is `node`. All arguments must outlive the endpoint.
  AgentEndpoint(Reactor& reactor, SessionRouter& router, EventLog& log, const Master& master,
                NodeId node);
  ~AgentEndpoint();

  void handle(const HttpRequest& request, const std::shared_ptr<HttpExchange>& exchange);
  // Returns true if a request for /peer names an agent whose protocol this master speaks.
  [[nodiscard]] static bool is_from_agent(const HttpRequest& request);
  [[nodiscard]] bool has_session(const HttpRequest& request) const;  // Its sender.

  // For a cluster with accounts. The first argument is the principal of the agent.
  struct Guard {
    std::function<Result<void>(const std::string&, const RegisterAgent&)> check;
    std::function<void(const std::string&, AgentId)> registered;
  };
  void guard(Guard guard) { guard_ = std::move(guard); }
  [[nodiscard]] IdentityGuard& identities() { return identities_; }
  // To all agents, also to later ones.
  void announce(const std::string& notice);
  void disconnect(const std::string& principal);

  // `heard` gets each message about the private network, with the session that has brought it.
  using NetworkListener =
      std::function<void(NodeId, const std::shared_ptr<PeerSession>&, std::string_view)>;
  void on_network(NetworkListener heard) { network_ = std::move(heard); }
  void carry(SideMessages& side);

  // Whether it is an agent of 0.1.0, which ignores fields that it cannot apply. The encoding does
  // not tell. Later ones add `fields=1` to their request, which older masters skip.
  [[nodiscard]] bool is_older(AgentId agent) const;
  [[nodiscard]] bool has_older() const { return !older_.empty(); }

 private:
  class RemoteAgent;

  struct Applicant;

  void accept(const Applicant& applicant, const std::shared_ptr<HttpExchange>& exchange);
  void forget_others();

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
  std::map<std::string, std::shared_ptr<RemoteAgent>> agents_;  // By the name of the process.
  std::map<NodeId, RemoteAgent*> by_node_;                      // The same.
  std::set<NodeId> older_;
  std::size_t agents_max_ = kOthersMax;  // Above it, processes that are not agents are forgotten.
};

}  // namespace meseta
