// MasterGate authenticates the requests to a master in a cluster with accounts, and serves the
// routes under /accounts and /machines.
//
// When a login is revoked or a machine is removed, its streams and sessions are closed at once.
#pragma once

#include <functional>
#include <memory>
#include <string>

#include "backends/linux/accounts/ticket.hpp"
#include "backends/linux/daemon/accounts/account_call.hpp"
#include "backends/linux/daemon/accounts/gate.hpp"
#include "backends/linux/daemon/accounts/master_upkeep.hpp"
#include "backends/linux/daemon/endpoints/operators/operator_session.hpp"
#include "backends/linux/daemon/transport/agent_endpoint.hpp"

namespace meseta::accounts {

class MasterGate final : public Gate {
 public:
  // The referenced objects must outlive the gate.
  struct Options {
    Reactor& reactor;
    EventLog& log;
    Master& master;
    NodeId node;
    AgentEndpoint& agents;
    OperatorSession& changes;
    AccountPolicy& policy;
    MasterUpkeep::Options machine;
    Authority authority;
    std::string private_range;  // The value of --private-network-range.
    std::shared_ptr<const Tls> tls;
    // Returns the address of the leader if that is another master, and an empty string otherwise.
    std::function<std::string()> other_leader;
    // Called after each write to the registry, with true if the write has succeeded.
    std::function<void(bool written)> wrote;
  };

  // The gate must stay alive for as long as the reactor runs.
  explicit MasterGate(Options options);

  [[nodiscard]] std::optional<HttpResponse> admit(const Route& route, HttpRequest& head) override;
  // Serves the request and returns true if `path` is /authority or one of the routes for accounts
  // and machines. Returns false for any other path.
  [[nodiscard]] bool handle(std::string_view path, const HttpRequest& request,
                            const std::shared_ptr<HttpExchange>& exchange);
  // Returns the value of an Authorization header with which the client that sent `request` can call
  // the agent at the address `agent`. Returns an empty string if no ticket can be issued.
  [[nodiscard]] std::string ticket(const HttpRequest& request, const std::string& agent) const;

  [[nodiscard]] AccountKeeper& keeper() { return keeper_; }
  [[nodiscard]] const MasterUpkeep& upkeep() const { return upkeep_; }

 private:
  [[nodiscard]] Result<void> check_agent(const std::string& principal,
                                         const RegisterAgent& greeting);
  void follow_announced_address(const Account& account, const AgentInfo& info);
  void changed(const Accounts& before);
  [[nodiscard]] bool send_teams();
  void mark_gone(const std::string& agent, std::function<void()> done);

  Options options_;
  AccountKeeper keeper_;
  MasterUpkeep upkeep_;
  CallParts parts_;
  TicketReader tickets_;
  std::vector<TeamSettings> sent_teams_;
};

}  // namespace meseta::accounts
